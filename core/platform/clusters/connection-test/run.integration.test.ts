import { afterAll, afterEach, beforeAll, expect, it, onTestFinished } from "vitest";
import { type SingleServer, startConsulServer } from "#testing/consul-cluster.ts";
import { callConsul } from "#testing/consul-http.ts";
import { type Federation, startConsulFederation } from "#testing/consul-wan.ts";
import { type FaultProxy, startFaultProxy } from "#testing/faults/fault-proxy.ts";
import { startRuntime } from "#testing/runtime.ts";
import { waitFor } from "#testing/wait-for.ts";

let federation: Federation;
let stranger: SingleServer;
let proxy: FaultProxy;
let snapkeep: Awaited<ReturnType<typeof startRuntime>>;
let dc1: string;
let dc2: string;

beforeAll(async () => {
  [federation, stranger] = await Promise.all([
    startConsulFederation({ dev: true, acl: true }),
    startConsulServer({ dev: true }),
  ]);
  dc1 = federation.primary.target().httpAddress;
  dc2 = federation.secondary.target().httpAddress;
  proxy = await startFaultProxy({ target: dc1 });
  snapkeep = await startRuntime({ consulAddress: stranger.server.httpAddress });
  await waitFor("dc2 to accept the token", async () => (await warningsOf([dc1, dc2])).length === 0 || null);
});
afterEach(() => proxy.clear());
afterAll(async () => {
  await snapkeep?.remove();
  await Promise.all([proxy?.stop(), federation?.stop(), stranger?.stop()]);
});

/** The warnings about addresses and datacenters, none of which may block the saving. */
async function warningsOf(addresses: string[], token = federation.managementToken ?? ""): Promise<string[]> {
  const { checks, ok } = await snapkeep.execute("clusters.test", { name: "shop", addresses, token });
  expect(ok).toBe(true);
  return checks
    .filter(({ name, result }) => result !== "pass" && ["address", "datacenters"].includes(name))
    .map(({ title, detail }) => `${title}: ${detail}`);
}
const createToken = async (fields: object): Promise<string> =>
  (await callConsul<{ SecretID: string }>(federation.primary.target(), "PUT", "/v1/acl/token", fields))
    .SecretID;
const containing = (...texts: string[]) => texts.map((text) => expect.stringContaining(text));

it("accepts addresses in different datacenters of a federation", async () => {
  expect(await warningsOf([dc2, proxy.address, dc1, dc2])).toEqual([]);
});

it("warns about a dead address in any position", async () => {
  await proxy.use({ kind: "refuse-connections" });
  for (const addresses of [
    [dc1, proxy.address],
    [proxy.address, dc1],
  ])
    expect(await warningsOf(addresses)).toEqual(containing(`${proxy.address}: connection refused`));
});

it("warns about an address of another cluster, whatever its datacenter is called", async () => {
  const address = stranger.server.httpAddress;
  expect(await warningsOf([dc1, address])).toEqual(containing(`${address} leads to other servers`));
  expect(await warningsOf([dc2, address])).toEqual(containing(`${address} doesn't know dc2`));
});

it("warns if an edited cluster's address leads to none of its servers", async () => {
  const connection = { name: "edited", addresses: [dc1], token: federation.managementToken ?? "" };
  const { id } = await snapkeep.execute("clusters.create", connection);
  onTestFinished(async () => void (await snapkeep.execute("clusters.remove", { id })));
  await waitFor("the health check to find dc1", () =>
    snapkeep.execute("datacenters.check", { clusterId: id, datacenter: "dc1" }).catch(() => null),
  );
  // Tests pause the rounds that would read its servers, and a snapshot has them, too.
  await snapkeep.takeIndexed({ clusterId: id, datacenter: "dc1" });
  const readTitles = async (address: string) =>
    (await snapkeep.execute("clusters.test", { ...connection, id, addresses: [address] })).checks
      .map(({ title }) => title)
      .join();
  await expect
    .poll(() => readTitles(stranger.server.httpAddress))
    .toContain("None of the known servers of dc1");
  expect(await readTitles(proxy.address)).not.toContain("None of the known servers");
});

it("doesn't assume that unknown servers are the same ones", async () => {
  await proxy.use({ kind: "answer-at-once", status: 200, text: '""' }, { path: "/v1/status/leader" });
  expect(await warningsOf([dc1, proxy.address])).toEqual(containing("Could not compare the servers"));
});

it("warns about a token whose policy only applies to one datacenter", async () => {
  const policy = { Name: "only-dc1", Rules: 'acl = "write"', Datacenters: ["dc1"] };
  await callConsul(federation.primary.target(), "PUT", "/v1/acl/policy", policy);
  const token = await createToken({ Policies: [{ Name: policy.Name }] });
  await expect.poll(() => warningsOf([dc1], token)).toEqual(containing("can't take snapshots in dc2"));
});

it("names what doesn't respond, and checks the rest", async () => {
  await proxy.use({ kind: "delay-first-byte", delayMs: 60_000 }, { path: /^\/silent|authorize\?dc=dc2/ });
  const silent = [`${proxy.address}/silent-1`, `${proxy.address}/silent-2`];
  expect(await warningsOf([...silent, proxy.address])).toEqual([
    ...containing(...silent),
    // Only the test's own limit gives this text. The request would wait for 30 seconds.
    "Could not check the token in dc2: No response in time.",
  ]);
});

it("warns about a local token, and never advises a bootstrap of the secondary", async () => {
  const token = await createToken({ Local: true, Policies: [{ Name: "global-management" }] });
  await expect
    .poll(() => warningsOf([dc1], token))
    .toEqual([expect.stringMatching(/can't take snapshots in dc2: .*global token.* from dc1/)]);

  // Consul 1.8 only says "ACL not found".
  const text =
    "ACL system must be bootstrapped before making any requests that require authorization: ACL not found";
  await proxy.use({ kind: "answer-at-once", status: 403, text }, { path: "/v1/snapshot" });
  const { id: clusterId } = await snapkeep.execute("clusters.create", {
    name: "shop",
    addresses: [proxy.address],
    token,
  });
  const failureIn = async (datacenter: string) =>
    (await snapkeep.take({ clusterId, datacenter })).failureText;
  expect(await failureIn("dc2")).toMatch(/not found\. This secondary .* Use a global token from dc1/);
  expect(await failureIn("dc1")).toContain("Run consul acl bootstrap");
  await snapkeep.execute("clusters.remove", { id: clusterId });
});
