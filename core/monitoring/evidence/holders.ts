import { z } from "zod";
import type { Grant, Permission } from "#core/kernel/operations/permission.ts";
import { parseIfJson } from "#core/kernel/stored-json.ts";
import { grantView, permissionsOfRole, roles, type UserView } from "#core/platform/access/contract.ts";
import type { AccessService } from "#core/platform/access/index.ts";
import type { ClusterView } from "#core/platform/clusters/contract.ts";
import type { TokenView } from "#core/platform/tokens/contract.ts";
import type { TokenService } from "#core/platform/tokens/index.ts";
import type { EvidenceReport } from "./contract.ts";
import { addUnrecordedRoles, type RoleHistory } from "./held-roles.ts";

export type RoleChange = { at: Date; targetId: string | null; changesJson: string | null };

type Removal = { targetId: string | null; target: string };

export type HolderSources = {
  access: Pick<AccessService, "users">;
  tokens: Pick<TokenService, "list">;
  clusters: { list(): Promise<readonly ClusterView[]> };
};

type Holders = {
  /** Who has one of the permissions now. */
  now: EvidenceReport["people"];
  /** And at any other time. */
  histories: RoleHistory[];
};

/** Finds users and tokens that have, or had, one of these permissions. */
export async function listPermissionHolders(
  deps: HolderSources,
  changes: readonly RoleChange[],
  permissions: readonly Permission[],
  removals: readonly Removal[],
): Promise<Holders> {
  const wanted = roles.filter((role) =>
    permissionsOfRole[role].some((permission) => permissions.includes(permission)),
  );
  const clusters = new Map<string | null, string>([
    ...removals.map(({ targetId, target }) => [targetId, `${target} (removed)`] as const),
    ...(await deps.clusters.list()).map(({ id, name }) => [id, name] as const),
  ]);
  const formatGrantScope = ({ clusterId, datacenter }: Grant): string => {
    if (clusterId === null) return "all clusters";
    const name = clusters.get(clusterId) ?? clusterId;
    return datacenter === null ? name : `${datacenter} in ${name}`;
  };
  const formatWantedRoles = (grants: readonly Grant[]): string[] =>
    grants
      .filter(({ role }) => wanted.some((wantedRole) => wantedRole === role))
      .map((grant) => `${grant.role}: ${formatGrantScope(grant)}`);
  const users = await deps.access.users.list(null);
  const tokens = await deps.tokens.list({ kind: "system", name: "evidence" });
  const recorded = buildRecordedHistories(changes, users, formatWantedRoles);
  return {
    now: [
      ...users
        .filter(({ disabledAt }) => disabledAt === null)
        .map(({ name, grants }) => ({ name, kind: "person" as const, roles: formatWantedRoles(grants) })),
      ...tokens
        .filter(({ state }) => state === "active")
        .map(({ name, grants }) => ({ name, kind: "token" as const, roles: formatWantedRoles(grants) })),
    ].filter(({ roles }) => roles.length > 0),
    histories: [
      ...users
        .filter(({ id }) => !recorded.has(id))
        .map((user) => toUnchangedUserHistory(user, formatWantedRoles)),
      ...recorded.values(),
      ...tokens.map((token) => toTokenHistory(token, formatWantedRoles)),
    ],
  };
}

type FormatRoles = (grants: readonly Grant[]) => string[];
/** Only names from the identity provider have an @. */
const isFromProvider = (name: string): boolean => name.includes("@");

const record = z
  .object({ name: z.string(), grants: z.array(grantView), disabled: z.boolean().default(false) })
  .nullable();
const recordedChange = z.object({ before: record, after: record });

/** The history of each user by ID, from the audit log. */
function buildRecordedHistories(
  changes: readonly RoleChange[],
  users: readonly UserView[],
  formatRoles: FormatRoles,
): Map<string, RoleHistory> {
  const parsed = changes
    .map(({ at, targetId, changesJson }) => {
      const { data } = recordedChange.safeParse(parseIfJson(changesJson ?? "null"));
      return data === undefined ? null : { ...data, id: targetId, sinceMs: at.getTime() };
    })
    .filter((change) => change !== null);
  // Old versions recorded a new user without the ID.
  const ids = new Map([
    ...users.map(({ name, id }) => [name, id] as const),
    ...parsed
      .map(({ id, before }) => (id === null || before === null ? null : ([before.name, id] as const)))
      .filter((entry) => entry !== null),
  ]);
  const toHolder = (userRecord: z.output<typeof record>) =>
    userRecord === null
      ? null
      : { name: userRecord.name, roles: userRecord.disabled ? [] : formatRoles(userRecord.grants) };
  const addKnownRoles = (
    history: RoleHistory,
    userRecord: z.output<typeof record>,
    atMs: number,
  ): RoleHistory =>
    userRecord !== null && isFromProvider(userRecord.name)
      ? addUnrecordedRoles(history, toHolder(userRecord)?.roles ?? [], atMs)
      : history;
  const created = new Map(users.map(({ id, createdAt }) => [id, Date.parse(createdAt)]));
  const byId = new Map<string, RoleHistory>();
  for (const { id, before, after, sinceMs } of parsed) {
    const key = id ?? ids.get(after?.name ?? "") ?? after?.name ?? "";
    const isFirst = before === null || !isFromProvider(before.name) || before.grants.length === 0;
    const earlier = byId.get(key) ?? {
      kind: "person",
      states: [{ sinceMs: created.get(key) ?? Number.NEGATIVE_INFINITY, holder: toHolder(before) }],
      assumedUntilMs: isFirst ? Number.NEGATIVE_INFINITY : sinceMs,
    };
    const history = addKnownRoles(earlier, before, sinceMs);
    byId.set(key, { ...history, states: [...history.states, { sinceMs, holder: toHolder(after) }] });
  }
  for (const { id, name, grants, disabledAt } of users) {
    const history = byId.get(id);
    const now = { name, grants, disabled: disabledAt !== null };
    if (history !== undefined) byId.set(id, addKnownRoles(history, now, Number.POSITIVE_INFINITY));
  }
  return byId;
}

/** A user without a recorded change. */
const toUnchangedUserHistory = (
  { name, grants, disabledAt, createdAt }: UserView,
  formatRoles: FormatRoles,
): RoleHistory => ({
  kind: "person",
  states: [
    { sinceMs: Date.parse(createdAt), holder: { name, roles: formatRoles(grants) } },
    ...(disabledAt === null ? [] : [{ sinceMs: Date.parse(disabledAt), holder: null }]),
  ],
  assumedUntilMs: isFromProvider(name) ? Number.POSITIVE_INFINITY : Number.NEGATIVE_INFINITY,
});

/** The roles of an API token never change. */
function toTokenHistory(
  { name, grants, createdAt, expiresAt, revokedAt }: TokenView,
  formatRoles: FormatRoles,
): RoleHistory {
  const ends = [expiresAt, revokedAt].filter((at) => at !== null).map((at) => Date.parse(at));
  return {
    kind: "token",
    states: [
      { sinceMs: Date.parse(createdAt), holder: { name, roles: formatRoles(grants) } },
      ...(ends.length === 0 ? [] : [{ sinceMs: Math.min(...ends), holder: null }]),
    ],
    assumedUntilMs: Number.NEGATIVE_INFINITY,
  };
}
