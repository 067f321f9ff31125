import type { Scope } from "./scope.ts";

/** All permissions. `core/platform/access/contract.ts` assigns them to roles. Unknown permissions are refused. */
export const permissions = [
  "cluster.read",
  "cluster.manage",
  "snapshot.read",
  /** See the values of keys in a snapshot. Values that look like credentials stay redacted. */
  "snapshot.values",
  "snapshot.take",
  /** Take a snapshot and download only its archive: all that a backup script needs. */
  "snapshot.save",
  "snapshot.upload",
  "snapshot.download",
  "snapshot.pin",
  "snapshot.delete",
  /** Change schedules and retention. A mistake here can silently stop backups. */
  "schedule.manage",
  /** Change notification channels and alerts. */
  "alert.manage",
  /** Stop the notifications of alerts for a limited time. */
  "alert.silence",
  /** Change the destinations of copies, which contain all data of the archives. */
  "destination.manage",
  "restore.read",
  "restore.run",
  /** Approve a restore if the cluster's policy requires it. */
  "restore.approve",
  /** See which keys of a folder have changed. */
  "folder.read",
  /** See the values in a folder's log, revert the folder, and take the snapshot to revert it to. */
  "folder.restore",
  /** Run and schedule drills: restores into a temporary Consul on the Snapkeep host. */
  "drill.run",
  "audit.read",
  /** Archive old segments and write anchors. */
  "audit.manage",
  /** Reveal redacted values: credentials among keys, tokens, private keys. Each time with a reason. */
  "secret.reveal",
  /** Create API tokens, which have at most the creator's permissions. */
  "token.make",
  /** Manage users, their roles and sessions, and all API tokens. */
  "access.manage",
] as const;

export type Permission = (typeof permissions)[number];

/**
 * A role for all clusters, one cluster or one datacenter. The role is a text: an unknown role has no
 * permissions.
 */
export type Grant = {
  role: string;
  /** null: every cluster, and objects that belong to no cluster. */
  clusterId: string | null;
  /** null: every datacenter of the cluster. */
  datacenter: string | null;
  /** Only for the role `folder`, which needs it. */
  folder?: string;
};

/**
 * Whether a role applies in a scope. A role for one datacenter doesn't apply to the whole cluster, and a role for one
 * folder doesn't apply to the whole datacenter.
 */
export function isRoleValidInScope(grant: Omit<Grant, "role">, scope: Scope): boolean {
  if (grant.folder !== undefined && scope.folder?.startsWith(grant.folder) !== true) return false;
  if (grant.clusterId === null) return true;
  if (grant.clusterId !== scope.clusterId) return false;
  return grant.datacenter === null || grant.datacenter === scope.datacenter;
}

/** Such a caller is refused everything that isn't made for folders. */
export const hasOnlyFolders = ({ grants }: { grants: readonly Grant[] }): boolean =>
  grants.length > 0 && grants.every(({ role }) => role === "folder");

/** The audited actions that hand out a datacenter's secrets, and their permissions. A backup token gets each archive that it takes. */
export const permissionsBySecretAction = {
  "snapshot.download": ["snapshot.download", "snapshot.save"],
  "snapshot.values": ["snapshot.values"],
  "folder.values": ["folder.restore"],
  "secret.reveal": ["secret.reveal"],
  "restore.send": ["restore.run"],
} as const;
export const secretPermissions = Object.values(permissionsBySecretAction).flat();
