import { afterAll, beforeAll, beforeEach, expect, it } from "vitest";
import { createToken } from "#testing/consul/consul-token.ts";
import { holdLock } from "#testing/consul/rebuilt-cluster.ts";
import { callConsul, writeKey } from "#testing/consul-http.ts";
import {
  deleteTree,
  openPartialRestoreFixture,
  type PartialRestoreFixture,
} from "#testing/fixtures/partial-restore-fixture.ts";
import type { PartialRestoreSelection } from "../contract.ts";

let fixture: PartialRestoreFixture;
const Subsets = { v1: { OnlyPassing: true } };
const to = (Service: string) => ({ Service, ServiceSubset: "v1" });
/** Each needs the one before it, against the order of their names. */
const resolvers = [
  { Name: "b", Subsets },
  { Name: "c", Subsets, Failover: { "*": to("b") } },
  { Name: "a", Redirect: to("c") },
];
const resolver = (name: string): PartialRestoreSelection => ({
  kind: "config-entry",
  identity: `service-resolver/${name}`,
});
const restore = async (selections: PartialRestoreSelection[], token?: string) =>
  fixture.apply((await fixture.plan(selections, token)).id);
const liveResolvers = () => callConsul(fixture.target, "GET", "/v1/config/service-resolver");
const lostServer = { kind: "answer-at-once", status: 500, text: "rpc error making call: EOF" } as const;

beforeAll(async () => {
  fixture = await openPartialRestoreFixture(async (target) => {
    for (const entry of resolvers)
      await callConsul(target, "PUT", "/v1/config", { Kind: "service-resolver", ...entry });
    for (const key of ["shop/url", "shop/password"]) await writeKey(target, key, "1");
    await holdLock(target, "dc1-server-1", "shop/leader");
  });
});
afterAll(() => fixture?.close());
beforeEach(async () => {
  await fixture.proxy.clear();
  await deleteTree(fixture.target, "shop/");
  for (const { Name } of resolvers.toReversed())
    await callConsul(fixture.target, "DELETE", `/v1/config/service-resolver/${Name}`);
});

it("doesn't count the lock of a folder as missing", async () => {
  expect(await restore([{ prefix: "shop/" }])).toMatchObject({
    state: "applied",
    counts: { applied: 2 },
    missing: { count: 0 },
    nextSteps: [],
  });
});

it("names a key that the plan has left out, also if the rest already matches", async () => {
  await writeKey(fixture.target, "shop/password", "2");
  const rules = 'key_prefix "" { policy = "write" } key "shop/password" { policy = "deny" }';
  const token = await createToken(fixture.target, "without-password", rules);
  const missing = { count: 1, names: ["shop/password"], todos: [expect.stringContaining("ACL token")] };
  for (const counts of [{ applied: 1 }, { unchanged: 1 }])
    expect(await restore([{ prefix: "shop/" }], token)).toMatchObject({ state: "partial", counts, missing });
});

const absentItems = [
  { prefix: "shpo/" },
  { keyId: Buffer.from("shop/other").toString("base64url") },
  resolver("z"),
];

it("creates no plan if the snapshot has nothing of the selection", async () => {
  expect(await fixture.plan(absentItems)).toMatchObject({
    state: "failed",
    canApply: false,
    outcomeText: expect.stringContaining('Nothing in this snapshot matches "shop/other", "shpo/".'),
  });
  expect(await fixture.plan([{ kind: "prepared-query", onlyMissing: true }])).toMatchObject({
    state: "failed",
  });
});

it("names the part of the selection that the snapshot lacks", async () => {
  expect(await restore([...absentItems, resolver("b")])).toMatchObject({
    state: "partial",
    missing: { names: ["config-entry:service-resolver/z", "shop/other", "shpo/"] },
  });
});

it("names what was skipped or refused, with what to do about each", async () => {
  const plan = await fixture.plan([{ prefix: "shop/" }, resolver("a"), resolver("b")]);
  await writeKey(fixture.target, "shop/url", "2");
  expect(await fixture.apply(plan.id)).toMatchObject({
    state: "partial",
    missing: {
      names: ["shop/url", "Config entry service-resolver/a"],
      todos: [
        expect.stringContaining("after the plan was created were kept"),
        expect.stringContaining("Fix the error"),
      ],
    },
  });
});

it("restores and undoes config entries that depend on later ones", async () => {
  const row = await restore(["a", "b", "c"].map(resolver));
  expect(row).toMatchObject({ state: "applied", outcomeText: "3 of 3 restored.", missing: { count: 0 } });
  expect(await liveResolvers()).toHaveLength(3);
  expect(await fixture.undo(row.id)).toMatchObject({ state: "undone" });
  expect(await liveResolvers()).toEqual([]);
});

it("doesn't take an agent's lost connection to its server for a refusal of the record", async () => {
  const plan = await fixture.plan([resolver("b")]);
  await fixture.proxy.use(lostServer, { method: "PUT", path: "/v1/config" });
  expect(await fixture.plan([resolver("b")])).toMatchObject({ state: "failed" });
  expect(await fixture.apply(plan.id)).toMatchObject({ state: "interrupted", counts: { unknown: 1 } });
});
