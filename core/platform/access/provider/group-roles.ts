import { z } from "zod";
import type { Tx } from "#core/engine/db/index.ts";
import { defineStoredJson } from "#core/kernel/stored-json.ts";
import type { AccessStore, UserRow } from "../store.ts";
import { toGrantsJson } from "../users/grants.ts";
import { type AuditedUser, getUserDisplayName, toAuditedUser } from "../users/users.ts";
import type { GroupRole, OidcSettings } from "./oidc-settings.ts";
import { type GroupGrants, resolveGroupGrants } from "./provider-claims.ts";

/** A change of a user's roles by their groups. `from`: the groups that gave the new ones. */
export type GroupRoleChange = {
  byName: string;
  userId: string;
  name: string;
  from: string;
  before: AuditedUser;
  after: AuditedUser;
};
export type GroupRoleService = ReturnType<typeof createGroupRoleService>;

const storedGroups = defineStoredJson("the groups of a user", z.array(z.string()));
const noGroup: GroupGrants = { grants: [], groups: [], from: "no group" };

/** The roles that the identity provider's groups have, by `SNAPKEEP_OIDC_ROLES` and by the teams of the settings file. */
export function createGroupRoleService(deps: {
  store: AccessStore;
  settings: Pick<OidcSettings, "groupRoles" | "defaultRole"> | null;
  findCluster: (nameOrId: string) => Promise<string | null>;
  recordChange: (change: GroupRoleChange, tx: Tx) => Promise<unknown>;
}) {
  const { store, settings } = deps;
  let teamRoles: readonly GroupRole[] = [];

  const list = (): GroupRole[] => [...(settings?.groupRoles ?? []), ...teamRoles];
  const resolve = (groups: readonly string[], defaultRole = settings?.defaultRole ?? null) =>
    resolveGroupGrants(groups, { groupRoles: list(), defaultRole }, deps.findCluster);

  /** The log has the change in the same transaction, so that it always shows who had which role. */
  async function assign(user: UserRow, granted: GroupGrants | null, byName: string, tx: Tx): Promise<void> {
    const { grants, groups, from } = granted ?? noGroup;
    const grantsJson = toGrantsJson(grants);
    const before = toAuditedUser(user);
    await store.changeUser(user.id, { grantsJson, grantsFrom: from, groupsJson: JSON.stringify(groups) }, tx);
    if (toGrantsJson(before.grants) === grantsJson) return;
    const after = toAuditedUser({ ...user, grantsJson });
    await deps.recordChange(
      { byName, userId: user.id, name: getUserDisplayName(user), from, before, after },
      tx,
    );
  }

  return {
    list,
    resolve,
    assign,

    /**
     * Also gives each user the roles that the groups of their last sign-in have now, so that no open session outlives
     * its team. Only a sign-in gives the default role.
     * @param roles null: the teams are unknown, so users keep their groups for the time when they are known again.
     * @returns whether a user has such a group.
     */
    async setTeamRoles(roles: readonly GroupRole[] | null, byName: string, tx: Tx): Promise<boolean> {
      teamRoles = roles ?? [];
      let hasGroupWithoutRole = false;
      for (const user of await store.listUsers(tx)) {
        if (user.groupsJson === "[]") continue;
        const groups = storedGroups.readOr(user.groupsJson, []);
        const resolved = (await resolve(groups, null)) ?? noGroup;
        const granted = roles === null ? { ...resolved, groups } : resolved;
        hasGroupWithoutRole ||= granted.groups.length > resolved.groups.length;
        const isUnchanged =
          toGrantsJson(granted.grants) === user.grantsJson &&
          JSON.stringify(granted.groups) === user.groupsJson;
        if (!isUnchanged) await assign(user, granted, byName, tx);
      }
      return hasGroupWithoutRole;
    },
  };
}
