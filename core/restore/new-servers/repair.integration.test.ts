import { randomUUID } from "node:crypto";
import { afterAll, beforeAll, beforeEach, expect, it } from "vitest";
import { createConsulClient, followConnectionFromEnv } from "#core/engine/consul/index.ts";
import { readEnv } from "#core/kernel/env.ts";
import { createTargetPolicy } from "#core/kernel/network/target-policy.ts";
import type { ConsulAgent } from "#testing/consul/consul-agent.ts";
import { startConsulClient } from "#testing/consul-cluster.ts";
import { callConsul } from "#testing/consul-http.ts";
import { type Federation, startConsulFederation } from "#testing/consul-wan.ts";
import { type FaultProxy, startFaultProxy } from "#testing/faults/fault-proxy.ts";
import { buildNodeRepairPlan, type DatacenterAccess, type ReplacedNode, repairStaleNodes } from "./index.ts";

// Through an agent of dc1, which doesn't know the members of dc2. So dc2's nodes are those that the preflight found.

let consul: Federation;
let agent: ConsulAgent;
let proxy: FaultProxy;
let where: DatacenterAccess;
const archived = { nodes: new Map(), sessions: new Map() };

beforeAll(async () => {
  consul = await startConsulFederation({ dev: true });
  agent = await startConsulClient(consul.primary, "local-agent");
  proxy = await startFaultProxy({ target: agent.httpAddress });
  const connection = followConnectionFromEnv(readEnv({ CONSUL_HTTP_ADDR: proxy.address }));
  if (connection === null) throw new Error("An address was given.");
  where = {
    client: createConsulClient(connection.read, createTargetPolicy(true)),
    datacenter: "dc2",
    token: undefined,
  };
});
afterAll(async () => {
  await where?.client.close();
  await proxy?.stop();
  await agent?.stop();
  await consul?.stop();
});
beforeEach(() => proxy.clear());

const register = (node: object) => callConsul(consul.secondary.target(), "PUT", "/v1/catalog/register", node);
const listed = async (name: string) =>
  (await callConsul<{ Node: object }>(consul.secondary.target(), "GET", `/v1/catalog/node/${name}`)).Node;

async function replace(names: readonly string[]): Promise<ReplacedNode[]> {
  const nodes = names.map((name) => ({
    name,
    oldId: randomUUID(),
    oldAddress: "192.0.2.1",
    id: randomUUID(),
    address: "192.0.2.2",
    hasServiceAddress: false,
  }));
  for (const { name, oldId, oldAddress } of nodes)
    await register({
      Node: name,
      ID: oldId,
      Address: oldAddress,
      TaggedAddresses: { wan: "198.51.100.1" },
      NodeMeta: { rack: "a" },
    });
  return nodes;
}

it("repairs more nodes than fit into one transaction, and keeps their metadata but no dead address", async () => {
  const replaced = await replace(Array.from({ length: 70 }, (_, at) => `many-${at}`));
  const { repaired } = await repairStaleNodes(where, { archived, replaced }, { endSessions: false });
  expect(repaired).toEqual(replaced.map(({ name }) => name));
  expect(proxy.requests.filter(({ method }) => method === "PUT")).toHaveLength(3);
  expect(await listed("many-69")).toMatchObject({
    ID: replaced[69]?.id,
    Address: "192.0.2.2",
    TaggedAddresses: null,
    Meta: { rack: "a" },
  });
  expect(await buildNodeRepairPlan(where, { archived, replaced })).toMatchObject({
    stale: [],
    members: null,
  });
});

it("leaves a node alone that someone else has replaced since it was read, and repairs the others", async () => {
  const replaced = await replace(["raced-1", "raced-2"]);
  const held = await proxy.hold("answer", { path: "/v1/catalog/nodes", times: 1 });
  const repairing = repairStaleNodes(where, { archived, replaced }, { endSessions: false });
  await held.reached;
  const newer = { Node: "raced-1", ID: randomUUID(), Address: "192.0.2.3" };
  await register(newer);
  held.release();
  expect((await repairing).repaired).toEqual(["raced-2"]);
  expect(await listed("raced-1")).toMatchObject(newer);
});

it("names a node that Consul refuses, and repairs the others", async () => {
  const [refused, ...others] = await replace(["refused", "accepted"]);
  const replaced = refused === undefined ? [] : [{ ...refused, id: "no ID" }, ...others];
  await expect(repairStaleNodes(where, { archived, replaced }, { endSessions: false })).rejects.toThrow(
    /^Consul refused to change refused \(Bad node ID.*\)\. Snapkeep repaired 1 other node\.$/,
  );
  expect(await listed("accepted")).toMatchObject({ Address: "192.0.2.2" });
});

it("doesn't touch a failed member, but counts it while Consul returns its old host as healthy", async () => {
  const dc1 = consul.primary.target();
  const client = await startConsulClient(consul.primary);
  const node = () => callConsul<{ Node: object } | null>(dc1, "GET", "/v1/catalog/node/client-1");
  await expect.poll(() => callConsul(dc1, "GET", "/v1/health/node/client-1")).toHaveLength(1);
  // What a restore would leave.
  const old = { Node: "client-1", ID: randomUUID(), Address: "192.0.2.1" };
  await callConsul(
    dc1,
    "PUT",
    "/v1/txn",
    [{ ...old, ID: "" }, old].map((Node) => ({ Node: { Verb: "set", Node } })),
  );
  await client.stop();
  const own = { ...where, datacenter: "dc1" };
  const known = { archived, replaced: [] };
  await expect
    .poll(() => buildNodeRepairPlan(own, known))
    .toMatchObject({ stale: [], unsynced: ["client-1"] });
  expect(await repairStaleNodes(own, known, { endSessions: true })).toEqual({
    repaired: [],
    endedSessions: 0,
  });
  expect((await node())?.Node).toMatchObject(old);
});

it("counts a node of a rebuilt cluster whose agent hasn't joined yet, but no external node", async () => {
  const dc1 = consul.primary.target();
  const own = { ...where, datacenter: "dc1" };
  const known = { archived, replaced: await replace(["rebuilt"]) };
  await callConsul(dc1, "PUT", "/v1/catalog/register", {
    Node: "billing",
    ID: randomUUID(),
    Address: "192.0.2.7",
  });
  // The leader removes such a node once a minute.
  const waiting = async (replaced: ReplacedNode[]) => {
    const Check = { CheckID: "serfHealth", Name: "Serf Health Status", Status: "passing" };
    await callConsul(dc1, "PUT", "/v1/catalog/register", { Node: "late-1", Address: "192.0.2.1", Check });
    const { unsynced } = await buildNodeRepairPlan(own, { archived, replaced });
    return unsynced.filter((name) => name !== "client-1");
  };
  await expect.poll(() => waiting(known.replaced)).toEqual(["late-1"]);
  expect(await waiting([])).toEqual([]);
});
