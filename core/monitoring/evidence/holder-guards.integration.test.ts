import { afterAll, beforeAll, beforeEach, expect, it } from "vitest";
import type { Prisma } from "#core/engine/db/generated/client.ts";
import { createTokenService, createTokenStore } from "#core/platform/tokens/index.ts";
import { everywhere, openAccess, type TestAccess } from "#testing/fixtures/access-fixture.ts";
import type { RoleChange } from "./account-histories.ts";
import { listHeldRoles, listUsersWithAssumedRoles } from "./held-roles.ts";
import { listPermissionHolders, readAccounts } from "./holders.ts";

const march = (day: number) => new Date(Date.UTC(2020, 2, day));
const period = { from: march(1), until: march(32) };
const restorer = everywhere("restorer");
const holder = { id: "h", name: "ada", grantsJson: JSON.stringify([restorer]), createdAt: march(-30) };
let fixture: TestAccess;

beforeAll(async () => {
  fixture = await openAccess();
});
beforeEach(async () => {
  await fixture.db.prisma.apiToken.deleteMany();
  await fixture.db.prisma.user.deleteMany();
});
afterAll(() => fixture.remove());

const addUser = (change: Partial<Prisma.UserCreateManyInput>) =>
  fixture.db.prisma.user.create({ data: { ...holder, email: "ada@example.com", ...change } });

/** The roles that can restore now, when each role of March ended, and whether the report only assumes them. */
async function report(changes: RoleChange[] = []) {
  const { db, access, clock } = fixture;
  const tokens = createTokenService({
    store: createTokenStore(db),
    clock,
    readUserGrants: access.readUserGrants,
  });
  const sources = { access, tokens, clusters: { list: async () => [] } };
  const { now, histories } = listPermissionHolders(await readAccounts(sources, changes, [], () => ""), [
    "restore.run",
  ]);
  return {
    now: now.map(({ roles }) => roles.join()),
    ends: listHeldRoles(histories, period).map(({ until }) => until),
    isAssumed: listUsersWithAssumedRoles(histories, period).length > 0,
  };
}

const lasting = { now: ["restorer: all clusters"], ends: [null], isAssumed: false };
const ended = { now: [], ends: [march(10).toISOString()] };
const withGrant = (change: object) => ({ grantsJson: JSON.stringify([{ ...restorer, ...change }]) });

it.each([
  ["is a restorer", {}, {}],
  ["is a viewer", withGrant({ role: "viewer" }), { now: [], ends: [] }],
  ["has one datacenter", withGrant({ clusterId: "c", datacenter: "dc1" }), { now: ["restorer: dc1 in c"] }],
  ["was disabled", { disabledAt: march(10) }, ended],
  ["is from the identity provider", { name: "ada@example.com" }, { isAssumed: true }],
])("a report lists the right roles for a user who %s", async (_, change, difference) => {
  await addUser(change);
  expect(await report()).toEqual({ ...lasting, ...difference });
});

it.each([
  ["is active", {}, {}],
  ["has expired", { expiresAt: march(10) }, ended],
  ["was revoked before it expired", { revokedAt: march(10), expiresAt: march(20) }, ended],
])("a report lists the right roles for an API token that %s", async (_, change, difference) => {
  const data = { ...holder, prefix: "sk", hash: "h", makerName: "ada", ...change };
  await fixture.db.prisma.apiToken.create({ data });
  expect(await report()).toEqual({ ...lasting, ...difference });
});

it.each([
  ["is a restorer", {}, [null], ["restorer: all clusters"]],
  ["was disabled", { disabledAt: march(10) }, ended.ends, []],
  ["is only a viewer", withGrant({ role: "viewer" }), [], []],
])("an API token whose creator %s can restore as long as its creator", async (_, change, ends, now) => {
  await addUser(change);
  const data = { ...holder, id: "t", prefix: "sk", hash: "h", makerId: holder.id, makerName: "ada" };
  await fixture.db.prisma.apiToken.create({ data });
  expect(await report()).toMatchObject({ now: [...now, ...now], ends: [...ends, ...ends] });
});

const local = { name: "ada", grants: [restorer] };
const provided = { ...local, name: "ada@example.com" };

it.each([
  ["disables a local user", local, { ...local, disabled: true }, { ends: ended.ends }],
  ["is the first to show a role from the identity provider", provided, provided, { isAssumed: true }],
  [
    "lacks a role that the identity provider gave later",
    null,
    { ...provided, grants: [] },
    { isAssumed: true },
  ],
])("a report derives the right roles from an audit entry that %s", async (_, before, after, difference) => {
  await addUser({ name: after.name });
  const change = { at: march(10), targetId: holder.id, changesJson: JSON.stringify({ before, after }) };
  expect(await report([change])).toEqual({ ...lasting, ...difference });
});
