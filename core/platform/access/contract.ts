import type { Caller, CallerRoles } from "#core/kernel/operations/operation.ts";
import {
  type Grant,
  hasOnlyFolders,
  isRoleValidInScope,
  type Permission,
  permissions,
} from "#core/kernel/operations/permission.ts";
import { everywhere, type Scope } from "#core/kernel/operations/scope.ts";
import { formatOrList, formatShortList } from "#core/kernel/text/format-text.ts";
import { type Role, roles, rolesWithoutFolder } from "./names.ts";

export * from "./account/account-schemas.ts";
export * from "./names.ts";
export * from "./policy/policy-schemas.ts";
export * from "./sign-in/sign-in-schemas.ts";
export * from "./users/grant-schemas.ts";
export * from "./users/user-schemas.ts";

// All roles can create API tokens, because a token never has more permissions than its creator.
const viewer: Permission[] = ["cluster.read", "snapshot.read", "restore.read", "folder.read", "token.make"];
const operator: Permission[] = [
  ...viewer,
  "snapshot.take",
  "snapshot.upload",
  "snapshot.pin",
  "snapshot.delete",
  "drill.run",
  "alert.silence",
];

/** The identity provider redirects users to this path below the base URL. */
export const oidcCallbackPath = "/api/auth/callback/oidc";

/** The permissions of each role. No other code decides this. */
export const permissionsOfRole: Record<Role, readonly Permission[]> = {
  // For a team's pipelines and members. Only the operations of `core/restore/folders` use these two permissions.
  folder: ["folder.read", "folder.restore"],
  // For backup scripts: it can't read anything or download any archive except its own new one.
  backup: ["snapshot.save"],
  viewer,
  operator,
  // An archive contains all secrets, so downloading and revealing belong together.
  restorer: [
    ...operator,
    "snapshot.values",
    "secret.reveal",
    "snapshot.download",
    "snapshot.save",
    "restore.run",
    "restore.approve",
    "folder.restore",
  ],
  auditor: [...viewer, "audit.read"],
  administrator: permissions,
};

export type AccessDecision = { allowed: true } | { allowed: false; reason: string };

const hasPermission = (grant: Grant, permission: Permission): boolean => {
  // Without its folder, that role would cover the datacenter.
  if (grant.role === "folder" && (!grant.folder || grant.datacenter === null)) return false;
  const knownRole = roles.find((role) => role === grant.role);
  return knownRole !== undefined && permissionsOfRole[knownRole].includes(permission);
};

/** A caller who has only folders doesn't even get the operations that need no permission. */
const isCoveredByFolderGrants = (
  grants: readonly Grant[],
  permission: Permission | null,
  scopes: readonly Scope[] | null,
): boolean =>
  permission !== null &&
  permissionsOfRole.folder.includes(permission) &&
  (scopes ?? []).every((scope) => grants.some((grant) => isRoleValidInScope(grant, scope)));

/** "restorer or administrator". Only a folder's permissions name the folder role, which is too narrow for any other. */
export function formatNeededRoles(permission: Permission): string {
  const candidates = permission.startsWith("folder.") ? roles : rolesWithoutFolder;
  return formatOrList(candidates.filter((role) => permissionsOfRole[role].includes(permission)));
}

/**
 * Whether these roles allow an action. A pure function, so that pages and the server give the same answer.
 * @param scopes all of them must allow it; null: any scope is enough.
 */
export function evaluateAccess(
  rights: CallerRoles,
  permission: Permission | null,
  scopes: readonly Scope[] | null = null,
): AccessDecision {
  if (hasOnlyFolders(rights) && !isCoveredByFolderGrants(rights.grants, permission, scopes)) {
    const folders = rights.grants.map(({ folder, datacenter }) => `${folder} in ${datacenter}`);
    return {
      allowed: false,
      reason: `The folder role can only take snapshots, and read the log of its folders or revert them: ${formatShortList(folders, 5)}`,
    };
  }
  if (permission === null) return { allowed: true };
  const lists = rights.within === undefined ? [rights.grants] : [rights.grants, rights.within];
  const permittingLists = lists.map((grants) => grants.filter((grant) => hasPermission(grant, permission)));
  const neededRoles = formatNeededRoles(permission);
  if (permittingLists.some((grants) => grants.length === 0)) {
    const hasOwnGrant = permittingLists[0]?.length !== 0;
    return {
      allowed: false,
      reason: hasOwnGrant
        ? `The token's creator no longer has the ${neededRoles} role`
        : `Requires the ${neededRoles} role`,
    };
  }
  if (scopes === null) return { allowed: true };
  const uncoveredScope = scopes.find(
    (scope) => !permittingLists.every((grants) => grants.some((grant) => isRoleValidInScope(grant, scope))),
  );
  if (uncoveredScope === undefined) return { allowed: true };
  const where =
    uncoveredScope.clusterId === null
      ? "for all clusters"
      : uncoveredScope.datacenter === null
        ? "for the whole cluster"
        : "there";
  return { allowed: false, reason: `Requires the ${neededRoles} role ${where}` };
}

/**
 * Whether the caller can read the messages of destinations, channels and gateways: only users who decide where requests
 * go.
 */
export const canReadExternalErrorTexts = (caller: Caller): boolean =>
  caller.kind === "system" || evaluateAccess(caller, "destination.manage", [everywhere]).allowed;

/** The scopes where a caller has a permission; null: everywhere. Lists only show objects in these scopes. */
export type Reach = readonly Scope[] | null;

export function computeReach(rights: CallerRoles, permission: Permission): Reach {
  const filterPermitting = (grants: readonly Grant[]) =>
    grants.filter((grant) => hasPermission(grant, permission));
  const ownGrants = filterPermitting(rights.grants);
  const effectiveGrants =
    rights.within === undefined ? ownGrants : intersectGrants(ownGrants, filterPermitting(rights.within));
  if (effectiveGrants.some((grant) => grant.clusterId === null)) return null;
  return effectiveGrants.map(({ role: _, ...scope }) => scope);
}

/** The scopes that a role of each list covers. */
function intersectGrants(grants: readonly Grant[], other: readonly Grant[]): Grant[] {
  return grants.flatMap((a) =>
    other
      .map((b) => {
        if (isRoleValidInScope(a, b)) return b;
        return isRoleValidInScope(b, a) ? a : null;
      })
      .filter((grant) => grant !== null),
  );
}

/** A Prisma condition for rows within reach. */
export function toReachFilter(reach: Reach) {
  if (reach === null) return {};
  // A role for all clusters has no such condition.
  const scopes = reach
    .map(({ clusterId, datacenter }) =>
      clusterId === null ? null : { clusterId, ...(datacenter === null ? {} : { datacenter }) },
    )
    .filter((scope) => scope !== null);
  // Prisma ignores an empty OR inside an AND, so every row would match.
  return scopes.length === 0 ? { clusterId: { in: [] } } : { OR: scopes };
}

/** Whether a scope or a part of it is within reach: users with access to one datacenter can see its cluster's name. */
export function isPartlyInReach(reach: Reach, scope: Scope): boolean {
  if (reach === null) return true;
  return reach.some(
    (grant) =>
      isRoleValidInScope(grant, scope) ||
      (scope.datacenter === null && scope.clusterId !== null && grant.clusterId === scope.clusterId),
  );
}

/** The strongest role, for display, or "none". */
export function findStrongestRole(grants: readonly Grant[]): string {
  return roles.findLast((role) => grants.some((grant) => grant.role === role)) ?? "none";
}

/** Whether `outer` has all permissions of `inner` in all its scopes. */
export function areGrantsWithin(inner: readonly Grant[], outer: readonly Grant[]): boolean {
  return inner.every((grant) => {
    const knownRole = roles.find((role) => role === grant.role);
    return (knownRole === undefined ? [] : permissionsOfRole[knownRole]).every(
      (permission) => evaluateAccess({ grants: outer }, permission, [grant]).allowed,
    );
  });
}

/** The user behind a request, for pages. */
export type Viewer = { userId: string; name: string; role: string; grants: readonly Grant[] };
