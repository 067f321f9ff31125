import { expect, it } from "vitest";
import type { ConsulClient } from "#core/engine/consul/index.ts";
import { createConflictError } from "#core/kernel/errors.ts";
import { prepareConsul } from "#testing/fixtures/consul-fixture.ts";
import { refusal } from "#testing/refusal.ts";
import { withLeaseGuard } from "./lease-guarded-client.ts";
import { readHealth } from "./read-health.ts";
import { createReadOnlyClient } from "./read-only-client.ts";

const consul = prepareConsul();
const rehearsing = (client: ConsulClient) =>
  createReadOnlyClient(client, () => createConflictError("Not sent."));
const active = (client: ConsulClient) => withLeaseGuard(client, async () => {});
const replaced = (client: ConsulClient) =>
  withLeaseGuard(client, () => Promise.reject(createConflictError("Not sent.")));
const get = { KV: { Verb: "get-tree", Key: "a" } };

it.each([
  ["a rehearsal reads keys", true, rehearsing, "/v1/txn?dc=dc1", [get]],
  ["a rehearsal asks for permissions", true, rehearsing, "/v1/internal/acl/authorize", []],
  ["a rehearsal writes a key", false, rehearsing, "/v1/kv/a", [get]],
  [
    "a rehearsal deletes after a read",
    false,
    rehearsing,
    "/v1/txn",
    [get, { KV: { Verb: "delete", Key: "a" } }],
  ],
  [
    "a rehearsal changes a node beside a read",
    false,
    rehearsing,
    "/v1/txn",
    [{ ...get, Node: { Verb: "delete" } }],
  ],
  ["the active instance writes", true, active, "/v1/kv/a", []],
  ["an instance writes after it has lost its lease", false, replaced, "/v1/kv/a", []],
])("if %s, Consul gets the request: %s", async (_, isSent, limit, path, body) => {
  const { client, token } = consul.connection();
  const sending = limit(client).change(path, { method: "PUT", token, body: JSON.stringify(body) });
  expect(await refusal(sending)).toBe(isSent ? "ok" : "conflict: Not sent.");
});

it.each([
  ["Permission denied", ["lacksOperatorRead"]],
  [
    "ACL system must be bootstrapped before making any requests that require authorization: ACL not found",
    ["tokenProblem"],
  ],
  ["A text of a later Consul", ["unclearAnswer"]],
])("if a datacenter has a leader and then responds %j, its health has %j", async (text, fields) => {
  const { proxy, connection } = await consul.behindProxy();
  await proxy.use({ kind: "answer-at-once", status: 403, text }, { path: /autopilot/ });
  const health = await readHealth(connection.client, connection.datacenter);
  expect(Object.keys(health)).toEqual(["state", "leader", ...fields]);
});
