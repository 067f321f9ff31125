import type { Grant, Permission } from "#core/kernel/operations/permission.ts";
import { computeReach, type UserView } from "#core/platform/access/contract.ts";
import type { AccessService } from "#core/platform/access/index.ts";
import type { ClusterView } from "#core/platform/clusters/contract.ts";
import type { TokenView } from "#core/platform/tokens/contract.ts";
import type { TokenService } from "#core/platform/tokens/index.ts";
import {
  type AccountHistory,
  buildAccountHistories,
  type HeldGrant,
  parseRoleKey,
  type RoleChange,
} from "./account-histories.ts";
import type { EvidenceReport } from "./contract.ts";
import type { RoleHistory } from "./held-roles.ts";

type Removal = { targetId: string | null; target: string };

export type HolderSources = {
  access: Pick<AccessService, "users">;
  tokens: Pick<TokenService, "list">;
  clusters: { list(): Promise<readonly ClusterView[]> };
};

export type Accounts = {
  users: readonly UserView[];
  tokens: readonly TokenView[];
  histories: readonly AccountHistory[];
  formatGrantScope: (grant: Grant) => string;
};

export async function readAccounts(
  deps: HolderSources,
  changes: readonly RoleChange[],
  removals: readonly Removal[],
  getNameSuffix: (id: string) => string,
): Promise<Accounts> {
  const clusters = new Map<string | null, string>([
    ...removals.map(({ targetId, target }) => [targetId, `${target} (removed)`] as const),
    ...(await deps.clusters.list()).map(({ id, name }) => [id, name] as const),
  ]);
  const users = await deps.access.users.list(null);
  const tokens = (await deps.tokens.list({ kind: "system", name: "evidence" })).map((token) => ({
    ...token,
    name: token.name + getNameSuffix(token.id),
  }));
  return {
    users,
    tokens,
    histories: buildAccountHistories(users, tokens, changes),
    formatGrantScope({ clusterId, datacenter, folder }) {
      if (clusterId === null) return "all clusters";
      const name = clusters.get(clusterId) ?? clusterId;
      if (datacenter === null) return name;
      return `${folder === undefined ? "" : `${folder} of `}${datacenter} in ${name}`;
    },
  };
}

/** Whether a role gives one of these permissions anywhere. */
export const givesPermission = ({ grant, within }: HeldGrant, permissions: readonly Permission[]): boolean =>
  permissions.some(
    (permission) => computeReach({ grants: [grant], ...(within && { within }) }, permission)?.length !== 0,
  );

/** Replaces the roles of each state. */
export const mapRoles = (history: RoleHistory, map: (grants: HeldGrant[]) => string[]): RoleHistory => ({
  ...history,
  states: history.states.map(({ holder, ...state }) => ({
    ...state,
    holder: holder && { name: holder.name, roles: map(holder.roles.map(parseRoleKey)) },
  })),
});

/** Finds the users and tokens that have one of these permissions now, and those that had it at any other time. */
export function listPermissionHolders(
  { users, tokens, histories, formatGrantScope }: Accounts,
  permissions: readonly Permission[],
): { now: EvidenceReport["people"]; histories: RoleHistory[] } {
  const formatRoles = (grants: readonly HeldGrant[]): string[] =>
    grants
      .filter((heldGrant) => givesPermission(heldGrant, permissions))
      .map(({ grant }) => `${grant.role}: ${formatGrantScope(grant)}`);
  const activeUsers = users.filter(({ disabledAt }) => disabledAt === null);
  const activeTokens = tokens.filter(({ state }) => state === "active");
  return {
    now: [
      ...activeUsers.map(({ name, grants }) => ({
        name,
        kind: "person" as const,
        roles: formatRoles(grants.map((grant) => ({ grant }))),
      })),
      ...activeTokens.map(({ name, grants, makerId }) => {
        const within = activeUsers.find(({ id }) => id === makerId)?.grants;
        return {
          name,
          kind: "token" as const,
          roles: formatRoles(grants.map((grant) => ({ grant, ...(within && { within }) }))),
        };
      }),
    ].filter(({ roles }) => roles.length > 0),
    histories: histories.map((history) => mapRoles(history, formatRoles)),
  };
}
