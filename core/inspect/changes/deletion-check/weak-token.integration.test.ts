import { afterAll, beforeAll, expect, it } from "vitest";
import { callConsul } from "#testing/consul-http.ts";
import {
  openPartialRestoreFixture,
  type PartialRestoreFixture,
  writeKeys,
} from "#testing/fixtures/partial-restore-fixture.ts";

// Consul leaves out of its lists what a token can't read. Nothing is ever deleted here.

const catalog = 'node_prefix "" { policy = "read" } service_prefix "" { policy = "read" }';
const all = `${catalog} query_prefix "" { policy = "read" } key_prefix "" { policy = "read" }`;

let fixture: PartialRestoreFixture;
let policyId: string;

const put = <T>(path: string, body: object) => callConsul<T>(fixture.target, "PUT", `/v1/${path}`, body);
const allow = (rules: string) =>
  put(`acl/policy/${policyId}`, { Name: "weak", Rules: `acl = "write"\n${rules}` });
async function check() {
  await fixture.snapkeep().runtime.checkLive();
  return (await fixture.snapkeep().execute("losses.list", {})).datacenters[0];
}

beforeAll(async () => {
  fixture = await openPartialRestoreFixture(async (target) => {
    await writeKeys(
      target,
      ["app/a", "payments/a"].map((key) => ({ key, value: "x" })),
    );
    await callConsul(target, "PUT", "/v1/config", { Kind: "service-defaults", Name: "web" });
    await callConsul(target, "POST", "/v1/query", { Name: "web", Service: { Service: "web" } });
    await callConsul(target, "POST", "/v1/connect/intentions", {
      SourceName: "a",
      DestinationName: "b",
      Action: "allow",
    });
  });
  ({ ID: policyId } = await put<{ ID: string }>("acl/policy", { Name: "weak" }));
  await put("acl/role", { Name: "weak", Policies: [{ ID: policyId }] });
  const { SecretID } = await put<{ SecretID: string }>("acl/token", { Roles: [{ Name: "weak" }] });
  await fixture.startAgain({ token: SecretID });
});
afterAll(() => fixture?.close());

it.each([
  ["only snapshots", "", "kv"],
  ["one folder", `${catalog} key_prefix "app/" { policy = "read" }`, "kv"],
  ["all but a folder", `${all} key_prefix "payments/" { policy = "deny" }`, "kv"],
  ["all but a service", `${all} service "web" { policy = "deny" }`, "config-entry"],
  ["all but a query", `${all} query "web" { policy = "deny" }`, "prepared-query"],
  ["no nodes", all.replace("node_prefix", "agent_prefix"), "node"],
])("finds no loss with a token for %s, and says what it didn't check", async (_, rules, hidden) => {
  await allow(rules);
  const notChecked = expect.arrayContaining([hidden]);
  expect(await check()).toMatchObject({ check: { state: "partial", notChecked }, losses: [] });
});

it("checks everything with a token that can only read", async () => {
  await allow(all);
  expect(await check()).toMatchObject({ check: { state: "checked", keys: 2 }, losses: [] });
});

it("discards a list if the token lost a permission while it was read", async () => {
  await allow(all);
  await put("kv/moves-the-index", {});
  const held = await fixture.proxy.hold("answer", { path: /live-check/, times: 1 });
  const checked = check();
  await held.reached;
  await allow(catalog);
  held.release();
  expect(await checked).toMatchObject({ check: { state: "partial" }, losses: [] });
});

it("doesn't take a gateway's 404 for a datacenter without keys", async () => {
  await allow(all);
  await fixture.proxy.use({ kind: "answer-at-once", status: 404, text: "" }, { path: "/v1/kv/" });
  expect(await check()).toMatchObject({ check: { state: "failed" }, losses: [] });
});

it("still checks the keys if Consul doesn't know a kind of config entry", async () => {
  await allow(all);
  await fixture.proxy.clear();
  const text = "invalid config entry kind: service-defaults";
  await fixture.proxy.use({ kind: "answer-at-once", status: 500, text }, { path: "/v1/config/" });
  const problem = expect.stringContaining("Check the Consul versions");
  expect(await check()).toMatchObject({
    check: { state: "partial", keys: expect.any(Number), notChecked: ["config-entry"], problem },
    losses: [],
  });
});
