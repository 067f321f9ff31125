import { z } from "zod";
import type { Grant } from "#core/kernel/operations/permission.ts";
import { parseIfJson, parseTransientJson } from "#core/kernel/stored-json.ts";
import { grantView, type UserView } from "#core/platform/access/contract.ts";
import type { TokenView } from "#core/platform/tokens/contract.ts";
import { addUnrecordedRoles, type RoleHistory } from "./held-roles.ts";

export type RoleChange = { at: Date; targetId: string | null; changesJson: string | null };

/** Its roles are keys for `parseRoleKey`. `user` null: an API token, or a removed user. */
export type AccountHistory = RoleHistory & { id: string; user: UserView | null; token: TokenView | null };

/** `within`: the roles of an API token's creator at that time, which limit the token's own. */
export type HeldGrant = { grant: Grant; within?: readonly Grant[] };

const toRoleKey = ({ role, clusterId, datacenter, folder }: Grant, within?: readonly Grant[]): string =>
  JSON.stringify({ grant: { role, clusterId, datacenter, folder }, within });
export const parseRoleKey = (key: string): HeldGrant => parseTransientJson<HeldGrant>(key);
const toRoleKeys = (grants: readonly Grant[]): string[] => grants.map((grant) => toRoleKey(grant));

/** The roles of each user and API token at each time, from today's rows and the audit log. */
export function buildAccountHistories(
  users: readonly UserView[],
  tokens: readonly TokenView[],
  changes: readonly RoleChange[],
): AccountHistory[] {
  const recorded = buildRecordedHistories(changes, users);
  const userHistories = new Map([
    ...users
      .filter(({ id }) => !recorded.has(id))
      .map((user) => [user.id, toUnchangedUserHistory(user)] as const),
    ...recorded,
  ]);
  const usersById = new Map(users.map((user) => [user.id, user]));
  return [
    ...[...userHistories].map(([id, history]) => ({
      ...history,
      id,
      user: usersById.get(id) ?? null,
      token: null,
    })),
    ...tokens.map((token) => {
      // A creator without a history was removed before the oldest entry that the database has.
      const creatorStates = token.makerId === null ? null : (userHistories.get(token.makerId)?.states ?? []);
      return { ...toTokenHistory(token, creatorStates), id: token.id, user: null, token };
    }),
  ];
}

/** Only names from the identity provider have an @. */
const isFromProvider = (name: string): boolean => name.includes("@");

const record = z
  .object({ name: z.string(), grants: z.array(grantView), disabled: z.boolean().default(false) })
  .nullable();
const recordedChange = z.object({ before: record, after: record });

const describeUserChange = (after: z.output<typeof record>): string =>
  after === null ? "removed" : after.disabled ? "disabled" : "role changed";

/** The history of each user by ID, from the audit log. */
function buildRecordedHistories(
  changes: readonly RoleChange[],
  users: readonly UserView[],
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
      : { name: userRecord.name, roles: userRecord.disabled ? [] : toRoleKeys(userRecord.grants) };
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
    byId.set(key, {
      ...history,
      states: [...history.states, { sinceMs, holder: toHolder(after), cause: describeUserChange(after) }],
    });
  }
  for (const { id, name, grants, disabledAt } of users) {
    const history = byId.get(id);
    const now = { name, grants, disabled: disabledAt !== null };
    if (history !== undefined) byId.set(id, addKnownRoles(history, now, Number.POSITIVE_INFINITY));
  }
  return byId;
}

/** A user without a recorded change. */
const toUnchangedUserHistory = ({ name, grants, disabledAt, createdAt }: UserView): RoleHistory => ({
  kind: "person",
  states: [
    { sinceMs: Date.parse(createdAt), holder: { name, roles: toRoleKeys(grants) } },
    ...(disabledAt === null ? [] : [{ sinceMs: Date.parse(disabledAt), holder: null, cause: "disabled" }]),
  ],
  assumedUntilMs: isFromProvider(name) ? Number.POSITIVE_INFINITY : Number.NEGATIVE_INFINITY,
});

/**
 * The roles of an API token never change, but it only has those permissions that its creator has at the time.
 * @param creatorStates null: it was created on the command line, which has no limits.
 */
function toTokenHistory(
  { name, grants, createdAt, expiresAt, revokedAt }: TokenView,
  creatorStates: RoleHistory["states"] | null,
): RoleHistory {
  const createdMs = Date.parse(createdAt);
  const toEndMs = (at: string | null): number => (at === null ? Number.POSITIVE_INFINITY : Date.parse(at));
  const endMs = Math.min(toEndMs(expiresAt), toEndMs(revokedAt));
  const toHolder = (creator: RoleHistory["states"][number] | undefined) => {
    const within = creatorStates && (creator?.holder?.roles ?? []).map((key) => parseRoleKey(key).grant);
    return { name, roles: grants.map((grant) => toRoleKey(grant, within ?? undefined)) };
  };
  const laterStates = (creatorStates ?? [])
    .filter(({ sinceMs }) => sinceMs > createdMs && sinceMs < endMs)
    .map((creator) => ({
      sinceMs: creator.sinceMs,
      holder: toHolder(creator),
      cause: creator.cause === "role changed" ? "creator's role changed" : `creator ${creator.cause}`,
    }));
  const end = { sinceMs: endMs, holder: null, cause: endMs === toEndMs(revokedAt) ? "revoked" : "expired" };
  return {
    kind: "token",
    states: [
      {
        sinceMs: createdMs,
        holder: toHolder(
          creatorStates?.findLast(
            ({ sinceMs, holder }, at) => sinceMs <= createdMs || (at === 0 && holder !== null),
          ),
        ),
      },
      ...laterStates,
      ...(Number.isFinite(endMs) ? [end] : []),
    ],
    assumedUntilMs: Number.NEGATIVE_INFINITY,
  };
}
