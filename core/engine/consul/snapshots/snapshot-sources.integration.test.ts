import { afterAll, afterEach, beforeAll, expect, it, onTestFinished } from "vitest";
import { createTargetPolicy, type TargetPolicy } from "#core/kernel/network/target-policy.ts";
import { createConsulCertificates } from "#testing/consul/consul-tls.ts";
import { type SingleServer, startConsulServer } from "#testing/consul-cluster.ts";
import { writeKey } from "#testing/consul-http.ts";
import { type FaultProxy, startFaultProxy } from "#testing/faults/fault-proxy.ts";
import { createConsulClient } from "../client.ts";
import type { ConsulConnection } from "../connection/connection.ts";

let behind: SingleServer;
let ahead: SingleServer;
let proxy: FaultProxy;

beforeAll(async () => {
  [behind, ahead] = await Promise.all([startConsulServer({ dev: true }), startConsulServer({ dev: true })]);
  proxy = await startFaultProxy({ target: behind.server.httpAddress });
  for (let count = 0; count < 40; count += 1) await writeKey(ahead.target(), "count", String(count));
});
afterEach(() => proxy.clear());
afterAll(() => Promise.all([proxy?.stop(), behind?.stop(), ahead?.stop()]));

const answer = (status: number, text: string) => ({ kind: "answer-at-once", status, text }) as const;
const loopback = { address: "127.0.0.1", family: 4 };
/** Every name has two entries. They are equal, because only Linux has other loopback addresses. */
const twoIps: TargetPolicy = {
  ...createTargetPolicy(true),
  lookup: (_, __, done) => void setImmediate(done, null, [loopback, loopback]),
};

function connect(change: Partial<ConsulConnection> = {}, targets = createTargetPolicy(true)) {
  const tls = { caPem: "", clientCertPem: "", clientKeyPem: "", tlsServerName: "", tlsVerify: true };
  const client = createConsulClient(
    { ...tls, token: null, addresses: [proxy.address, ahead.server.httpAddress], ...change },
    targets,
  );
  onTestFinished(() => client.close());
  return client;
}

async function sourceOf(stale: boolean, client = connect()): Promise<string> {
  const limits = { firstByteTimeoutMs: 60_000, idleTimeoutMs: 60_000, signal: new AbortController().signal };
  const { address, body } = await client.getSnapshot({ datacenter: "dc1", stale, ...limits });
  await body.toArray();
  return address;
}

it.each([
  ["Raft error when taking snapshot: nothing new to snapshot", false],
  ["Raft error when taking snapshot: cannot take snapshot now, wait until", false],
  ["dial tcp 10.0.1.1:0->10.0.2.1:8300: connect: connection refused", false],
  ["ACL not found", true],
])("a snapshot tries the next address after '%s' (stale: %s)", async (text, stale) => {
  await proxy.use(answer(500, text), { path: "/v1/snapshot" });
  expect(await sourceOf(stale)).toBe(ahead.server.httpAddress);
});

it.each([
  ["ACL not found", false],
  ["no space left on device", true],
])("a snapshot ends after '%s' (stale: %s)", async (text, stale) => {
  await proxy.use(answer(500, text), { path: "/v1/snapshot" });
  await expect(sourceOf(stale)).rejects.toThrow(text);
});

it("a stale snapshot starts with the highest index only if there is no leader", async () => {
  expect(await sourceOf(true)).toBe(proxy.address);
  await proxy.use(answer(200, '""'), { path: "/v1/status/leader" });
  expect(await sourceOf(true)).toBe(ahead.server.httpAddress);
});

it("a stale snapshot returns to the first saved address once that responds again", async () => {
  const client = connect();
  await proxy.use({ kind: "refuse-connections" });
  await client.getJson("/v1/status/leader?dc=dc1");
  expect(await sourceOf(true, client)).toBe(ahead.server.httpAddress);
  await proxy.clear();
  expect(await sourceOf(true, client)).toBe(proxy.address);
});

it("only a primary's server with a leader gets the advice to bootstrap its ACLs", async () => {
  const primary = {
    Enabled: false,
    SourceDatacenter: "",
    ReplicationType: "",
    LastSuccess: "",
    LastError: "",
  };
  async function adviceWith(faults: Record<string, ReturnType<typeof answer>>): Promise<string> {
    await proxy.clear();
    const answers = {
      "/v1/agent/self": answer(403, "ACL system must be bootstrapped: ACL not found"),
      "/v1/acl/replication": answer(200, JSON.stringify(primary)),
      ...faults,
    };
    for (const [path, fault] of Object.entries(answers)) await proxy.use(fault, { path });
    return connect({ addresses: [proxy.address] })
      .getJson("/v1/agent/self")
      .then(String, String);
  }
  expect(await adviceWith({})).toContain("consul acl bootstrap");
  expect(await adviceWith({ "/v1/status/leader": answer(200, '""') })).toContain(
    "seems to have been restarted",
  );
  for (const path of ["/v1/acl/replication", "/v1/status/leader"])
    expect(await adviceWith({ [path]: answer(500, "EOF") }), path).toMatch(
      /may be new and empty, or a secondary/,
    );
});

it("a snapshot tries each IP address of a name", async () => {
  const address = proxy.address.replace("127.0.0.1", "consul.test");
  await proxy.use(answer(500, "No cluster leader"), { path: "/v1/snapshot", times: 1 });
  expect(await sourceOf(false, connect({ addresses: [address] }, twoIps))).toBe(address);
});

it("the certificate must have the name, and not just the IP address", async () => {
  const certificates = await createConsulCertificates({ dnsNames: ["consul.test"] });
  const consul = await startConsulServer({ dev: true, tls: { certificates } });
  onTestFinished(() => consul.stop().then(certificates.remove));
  const takeFrom = (host: string) =>
    sourceOf(
      false,
      connect(
        { addresses: [`https://${host}:${consul.server.ports.https}`], caPem: certificates.ca.certPem },
        twoIps,
      ),
    );
  expect(await takeFrom("consul.test")).toContain("consul.test");
  await expect(takeFrom("other.test")).rejects.toMatchObject({ code: "consul_tls" });
});
