import type { Role } from "#core/platform/access/contract.ts";

/** The roles in the order of the select field, without importing the contract. A new role must be added here, too. */
export const roleTexts = {
  viewer: "can view clusters, snapshots and their contents, except values",
  operator: "can also take, upload, pin and delete snapshots",
  restorer: "can also read values, reveal secrets, download archives and restore",
  auditor: "has a viewer's permissions, and can read the audit log",
  administrator: "can do everything",
  backup: "can only take a snapshot and receive its archive, for backup scripts",
  folder: "can only take snapshots, and read the log of its folders or revert them, for teams",
} as const satisfies Record<Role, string>;

export const roleNames = Object.keys(roleTexts) as readonly Role[];

/** Where a user can assign each role. null: everywhere; an empty list: nowhere. */
export type GrantableScopesByRole = Record<Role, readonly GrantableScope[] | null>;
type GrantableScope = { clusterId: string | null; datacenter: string | null };
