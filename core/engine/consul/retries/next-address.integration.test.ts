import { afterAll, afterEach, beforeAll, describe, expect, it } from "vitest";
import { createTargetPolicy } from "#core/kernel/network/target-policy.ts";
import { type SingleServer, startConsulServer } from "#testing/consul-cluster.ts";
import { type FaultProxy, startFaultProxy } from "#testing/faults/fault-proxy.ts";
import { type ConsulClient, createConsulClient } from "../client.ts";
import { readAutopilot, readDatacenters, readLeader } from "../cluster/facts.ts";

let consul: SingleServer;
/** Two connections to the same server. The first simulates a disconnected, busy or failing one. */
let first: FaultProxy;
let second: FaultProxy;
let client: ConsulClient;

beforeAll(async () => {
  consul = await startConsulServer({ dev: true });
  [first, second] = await Promise.all([
    startFaultProxy({ target: consul.server.httpAddress }),
    startFaultProxy({ target: consul.server.httpAddress }),
  ]);
});
afterEach(async () => {
  await client.close();
  await Promise.all([first.clear(), second.clear()]);
});
afterAll(async () => {
  await Promise.all([first?.stop(), second?.stop()]);
  await consul?.stop();
});

const start = () => {
  const connection = {
    token: null,
    caPem: "",
    clientCertPem: "",
    clientKeyPem: "",
    tlsServerName: "",
    tlsVerify: true,
  };
  client = createConsulClient(
    { ...connection, addresses: [first.address, second.address] },
    createTargetPolicy(true),
  );
  return client;
};
const answer = (status: number, text: string) => ({ kind: "answer-at-once", status, text }) as const;
const asked = (proxy: FaultProxy, path: string) =>
  proxy.requests.filter(({ url }) => url.startsWith(path)).length;

describe("a read continues with the next address if this one", () => {
  it.each([
    ["has no leader", 500, "No cluster leader"],
    ["can't reach it", 500, "rpc error getting client: failed to get conn: dial tcp: i/o timeout"],
    ["has too much to do", 429, "rate limit exceeded, try again later or against a different server"],
    ["limits requests without a word, as Consul 1.8 does", 429, ""],
    ["isn't available", 503, "<html>503 Service Unavailable</html>"],
  ])("%s", async (_what, status, text) => {
    await first.use(answer(status, text));
    expect(await readDatacenters(start())).toEqual(["dc1"]);
    expect(await readDatacenters(client)).toEqual(["dc1"]);
    // The server that responded is used first from then on.
    expect(asked(first, "/v1/catalog")).toBe(1);
  });

  it("knows no leader, where another one does", async () => {
    await first.use(answer(200, '""'), { path: "/v1/status/leader" });
    expect(await readLeader(start(), "dc1")).toBe(consul.server.serverAddress);
    expect(await readLeader(client, "dc1", first.address)).toBeNull();
  });

  it("and returns Consul's message if no server has a better response", async () => {
    await first.use(answer(500, "No cluster leader"));
    await second.use({ kind: "refuse-connections" });
    await expect(readDatacenters(start())).rejects.toMatchObject({ code: "consul_no_leader" });
  });

  it("but not when the token is refused", async () => {
    await first.use(answer(403, "Permission denied"));
    await expect(readDatacenters(start())).rejects.toMatchObject({ code: "consul_denied" });
    expect(second.requests).toHaveLength(0);
  });
});

it("each datacenter keeps the address that has responded for it", async () => {
  await first.use(answer(200, '"10.0.2.1:8300"'), { path: "/v1/status/leader", times: 1 });
  await readLeader(start(), "dc2");
  await first.use(answer(500, "No path to datacenter"));
  await readLeader(client, "dc1");
  expect(["dc1", "dc2"].map((name) => client.listAddressesInOrder(name)[0])).toEqual([
    second.address,
    first.address,
  ]);
});

describe("a rate limit", () => {
  it.each([
    [429, ""],
    [500, "rpc error making call: RPC rate limit exceeded"],
    [503, "rate limit exceeded for operation that can only be performed by the leader, try again later"],
  ])("of %i %s makes a read wait, also if the other server knows no leader", async (status, text) => {
    await first.use(answer(status, text), { times: 1 });
    await second.use(answer(200, '""'));
    expect(await readLeader(start(), "dc1")).toBe(consul.server.serverAddress);
  });

  it("isn't Autopilot's 429 for an unhealthy server", async () => {
    await first.use(answer(429, '{"Healthy":false,"FailureTolerance":0,"Servers":[]}'));
    expect(await readAutopilot(start(), "dc1")).toMatchObject({ Servers: [] });
    expect([first.requests.length, second.requests.length]).toEqual([1, 0]);
  });
});

describe("a snapshot", () => {
  const take = async () => {
    const limits = { firstByteTimeoutMs: 10_000, idleTimeoutMs: 10_000, signal: AbortSignal.timeout(30_000) };
    const snapshot = await start().getSnapshot({ datacenter: "dc1", stale: false, ...limits });
    snapshot.body.on("error", () => undefined).destroy();
    return snapshot.address;
  };

  it.each([
    [500, "No cluster leader"],
    [429, "RPC rate limit exceeded"],
  ])("is requested from the next server after %s %s", async (status, text) => {
    await first.use(answer(status, text), { path: "/v1/snapshot" });
    expect(await take()).toBe(second.address);
  });

  it("waits if every server limits requests", async () => {
    for (const proxy of [first, second]) await proxy.use(answer(429, ""), { path: "/v1/snapshot", times: 1 });
    expect(await take()).toBe(first.address);
    expect(asked(second, "/v1/snapshot")).toBe(1);
  });

  it("isn't repeated for the rate limit of one server once another may have started it", async () => {
    await first.use(answer(429, ""));
    await second.use({ kind: "cut-request", when: "after-body" }, { path: "/v1/snapshot" });
    await expect(take()).rejects.toMatchObject({ code: "consul_unreachable" });
    expect(asked(second, "/v1/snapshot")).toBe(1);
  });

  it("is requested from no other server once Consul may have started it", async () => {
    await first.use(answer(500, "failed to write snapshot file: no space left on device"), {
      path: "/v1/snapshot",
    });
    await expect(take()).rejects.toMatchObject({ userMessage: expect.stringContaining("no space left") });
    await first.clear();
    await first.use({ kind: "cut-request", when: "after-body" }, { path: "/v1/snapshot" });
    await expect(take()).rejects.toMatchObject({ code: "consul_unreachable" });
    expect(asked(second, "/v1/snapshot")).toBe(0);
  });
});

it("a change that may have arrived is sent to no other server", async () => {
  await first.use({ kind: "cut-request", when: "after-body" }, { method: "PUT" });
  const put = () => start().change("/v1/kv/once", { method: "PUT", body: "1" });
  await expect(put()).rejects.toMatchObject({ code: "consul_unreachable" });
  await first.clear();
  await first.use(answer(500, "No cluster leader"), { method: "PUT" });
  expect(await put()).toEqual({ status: 500, text: "No cluster leader" });
  expect(asked(second, "/v1/kv")).toBe(0);
});
