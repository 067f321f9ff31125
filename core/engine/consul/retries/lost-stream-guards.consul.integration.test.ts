import { expect, it } from "vitest";
import type { Fault } from "#testing/faults/fault-types.ts";
import { prepareConsul } from "#testing/fixtures/consul-fixture.ts";
import type { ConsulClient } from "../client.ts";

const consul = prepareConsul();
const failWith = (text: string): Fault => ({ kind: "answer-at-once", status: 500, text });
const lostStream = failWith("rpc error making call: EOF");
const path = /^\/v1\/(?:catalog|kv|txn|internal|snapshot)/;

type Send = (client: ConsulClient, token: string) => Promise<unknown>;
const limits = { firstByteTimeoutMs: 60_000, idleTimeoutMs: 60_000, signal: new AbortController().signal };

const sendBody =
  (method: "PUT" | "POST", route: string, body: unknown): Send =>
  async (client, token) => {
    const { status, text } = await client.change(route, { method, token, body: JSON.stringify(body) });
    if (status !== 200) throw new Error(text);
  };
const readNodes: Send = (client, token) => client.getJson("/v1/catalog/nodes", { token });
const readList: Send = async (client, token) =>
  (await client.openList("/v1/catalog/nodes", { token, ...limits })).body.dump();
const getTree = { KV: { Verb: "get-tree", Key: "app/" } };
const readKeys = sendBody("PUT", "/v1/txn", [getTree]);
const readRights = sendBody("POST", "/v1/internal/acl/authorize", [{ Resource: "acl", Access: "read" }]);

async function sendThrough(fault: Fault, times: number, send: Send) {
  const { proxy, connection } = await consul.behindProxy();
  await proxy.use(fault, { path, times });
  const hasFailed = await send(connection.client, connection.token).then(
    () => false,
    () => true,
  );
  return { hasFailed, requests: proxy.requests.filter(({ url }) => path.test(url)).length };
}

it.each<[string, Send]>([
  ["a query", readNodes],
  ["a list", readList],
  ["a transaction of reads", readKeys],
  ["a question about permissions", readRights],
])("%s is repeated after a lost stream, but only once", async (_, send) => {
  expect(await sendThrough(lostStream, 1, send)).toEqual({ hasFailed: false, requests: 2 });
  expect(await sendThrough(lostStream, 2, send)).toEqual({ hasFailed: true, requests: 2 });
});

it("a read is also repeated if several agents have forwarded it", async () => {
  const fault = failWith("rpc error making call: rpc error making call: EOF\n");
  expect(await sendThrough(fault, 1, readNodes)).toEqual({ hasFailed: false, requests: 2 });
});

it.each<[string, Fault, Send]>([
  ["a write", lostStream, sendBody("PUT", "/v1/kv/app/name", "shop")],
  [
    "a transaction that also writes",
    lostStream,
    sendBody("PUT", "/v1/txn", [getTree, { KV: { Verb: "delete", Key: "app/name" } }]),
  ],
  ["a query that timed out in Consul", failWith("rpc error making call: i/o timeout"), readNodes],
  ["a transaction that timed out in Consul", failWith("rpc error making call: i/o timeout"), readKeys],
  ["a read that no agent has forwarded", failWith("EOF"), readNodes],
])("%s isn't repeated", async (_, fault, send) => {
  expect(await sendThrough(fault, 1, send)).toEqual({ hasFailed: true, requests: 1 });
});
