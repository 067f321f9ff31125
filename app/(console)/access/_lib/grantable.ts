import type { Grant } from "#core/kernel/operations/permission.ts";
import { areGrantsWithin, roles } from "#core/platform/access/contract.ts";
import type { GrantableScopesByRole } from "./role-names.ts";

/**
 * The roles that a user with these roles can assign to a token, and their scopes. Calculated on the server, because the
 * table of roles would add zod to the page.
 */
export function mapRolesToGrantableScopes(grants: readonly Grant[]): GrantableScopesByRole {
  const scopes = grants.map(({ clusterId, datacenter }) => ({ clusterId, datacenter }));
  const listGrantableScopes = (role: Grant["role"]) => {
    if (areGrantsWithin([{ role, clusterId: null, datacenter: null }], grants)) return null;
    return scopes.filter((scope) => areGrantsWithin([{ role, ...scope }], grants));
  };
  return Object.fromEntries(roles.map((role) => [role, listGrantableScopes(role)])) as GrantableScopesByRole;
}
