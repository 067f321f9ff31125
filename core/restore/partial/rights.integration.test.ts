import { randomUUID } from "node:crypto";
import { afterAll, beforeAll, expect, it } from "vitest";
import { isAtLeast } from "#core/kernel/consul/consul-version.ts";
import type { ConsulAgent } from "#testing/consul/consul-agent.ts";
import { createToken } from "#testing/consul/consul-token.ts";
import { findConsul } from "#testing/consul-binary.mjs";
import { type SingleServer, startConsulClient, startConsulServer } from "#testing/consul-cluster.ts";
import { type ConsulTarget, callConsul } from "#testing/consul-http.ts";
import {
  deleteTree,
  partialRestoreWords,
  readTree,
  writeKeys,
} from "#testing/fixtures/partial-restore-fixture.ts";
import { startRuntime, type TestRuntime } from "#testing/runtime.ts";

const keys = ["app/a", "app/b", "app/secret/one", "app/secret/two"].map((key) => ({ key, value: key }));
let consul: SingleServer;
let agent: ConsulAgent;
let target: ConsulTarget;
let snapkeep: TestRuntime;
let words: ReturnType<typeof partialRestoreWords>;
let queryId: string;
let intention: { kind: "intention" | "config-entry"; identity: string };

beforeAll(async () => {
  const token = randomUUID();
  const { version } = await findConsul({ fetch: true });
  const word = isAtLeast(version, 1, 11) ? "initial_management" : "master";
  const tokens = { [word]: token, agent: token };
  // With this setting, listing keys needs its own permission.
  const acl = { enabled: true, default_policy: "deny", enable_key_list_policy: true, tokens };
  consul = await startConsulServer({ dev: true, acl: { managementToken: token }, extraConfig: { acl } });
  target = consul.target();
  await writeKeys(target, keys);
  const make = async (path: string, body: unknown) =>
    (await callConsul<{ ID: string }>(target, "POST", path, body)).ID;
  await callConsul(target, "PUT", "/v1/config", { Kind: "service-defaults", Name: "web", Protocol: "http" });
  queryId = await make("/v1/query", { Name: "closed-query", Service: { Service: "web" } });
  const intentionId = await make("/v1/connect/intentions", {
    SourceName: "web",
    DestinationName: "db",
    SourceType: "consul",
    Action: "allow",
  });
  // From 1.9 on, all intentions of a destination are one config entry.
  intention = isAtLeast(version, 1, 9)
    ? { kind: "config-entry", identity: "service-intentions/db" }
    : { kind: "intention", identity: intentionId };
  agent = await startConsulClient(consul);
  snapkeep = await startRuntime({ consulAddress: agent.httpAddress, token });
  words = partialRestoreWords(() => snapkeep, (await snapkeep.take()).id);
});
afterAll(async () => {
  await snapkeep?.remove();
  await agent?.stop();
  await consul?.stop();
});

const hiddenText = `2 keys are not included, because the ACL token can't read their current value: "app/secret/one", "app/secret/two".`;

it.each([
  ["lists without them", "list"],
  ["may read and not list", "write"],
])("keys that the token may not read are named and not planned as new, where it %s", async (_, policy) => {
  const rules = `key_prefix "app/" { policy = "${policy}" } key_prefix "app/secret/" { policy = "deny" }`;
  const token = await createToken(target, `keys-${policy}`, rules);
  await deleteTree(target, "app/a");
  const plan = await words.plan([{ prefix: "app/" }], token);
  expect(plan.notes).toEqual([hiddenText]);
  expect(plan.counts).toMatchObject({ create: 1, update: 0, unchanged: 1 });
  expect((await words.items(plan.id)).map(({ label, action }) => [label, action])).toEqual([
    ["app/a", "create"],
    ["app/b", "unchanged"],
  ]);
  expect(await words.apply(plan.id)).toMatchObject({ state: "partial", counts: { applied: 1 } });
  expect([...(await readTree(target, "app/")).keys()]).toEqual(keys.map(({ key }) => key));
});

it("a query and an intention that the token can't read are skipped, and created only if they are missing", async () => {
  const chosen = [{ kind: "prepared-query" as const, identity: queryId }, intention];
  const token = await createToken(target, "elsewhere", 'service "other" { policy = "write" }');
  const hidden = await words.plan(chosen, token);
  expect(hidden.counts).toMatchObject({ create: 0, update: 0, unchanged: 0 });
  expect([...hidden.notes].sort()).toEqual([
    expect.stringMatching(
      /^(Config entry service-intentions\/db|Intention web to db) is not included: Permission denied/,
    ),
    expect.stringMatching(/^Prepared query closed-query is not included: Permission denied/),
  ]);
  expect(hidden.notes.join()).toMatch(/service "db" \{ intentions = "write" \}|'intention:read' on "db"/);
  // Only snapshots and full restores need one.
  expect(hidden.notes.join()).not.toMatch(/management token|acl = "write"/);
  expect((await words.plan(chosen)).counts).toMatchObject({ unchanged: 2 });
  await callConsul(target, "DELETE", `/v1/query/${queryId}`);
  expect((await words.plan(chosen)).counts).toMatchObject({ create: 1, unchanged: 1 });
});

it("a rejected config entry names the rule of its service, and no rule that the token has", async () => {
  const token = await createToken(target, "no-services", 'acl = "write" service "web" { policy = "read" }');
  await callConsul(target, "DELETE", "/v1/config/service-defaults/web");
  const plan = await words.plan([{ kind: "config-entry", identity: "service-defaults/web" }], token);
  const { outcomeText } = await words.apply(plan.id, token);
  expect(outcomeText).toMatch(/needs service "web" \{ policy = "write" \}\.$|'service:write' on "web"/);
});
