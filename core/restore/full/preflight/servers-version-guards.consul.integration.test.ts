import { beforeAll, expect, it } from "vitest";
import type { Inspection } from "#core/engine/archive/contract.ts";
import { inspectArchive } from "#core/engine/archive/index.ts";
import { waitForServerVersions } from "#testing/consul-cluster.ts";
import { type TestRecord, writeArchive } from "#testing/data/archive-writer.ts";
import { prepareConsul } from "#testing/fixtures/consul-fixture.ts";
import { readServersVersion, type ServersVersionOptions } from "./servers-version.ts";

type Situation = {
  rules?: string;
  token?: string;
  /** Requests that fail, always or this often. */
  fails?: [route: RegExp, times?: number][];
  peers?: string[];
  live?: Inspection;
  rollback?: ServersVersionOptions["rollback"];
};

const consul = prepareConsul();
const real = expect.stringMatching(/^[12]\.\d+\.\d+$/);
const nodes = 'node_prefix "" { policy = "read" }';
const catalog = `${nodes} service "consul" { policy = "read" }`;
const aclWrite = 'acl = "write"';
const address = "10.0.0.1:8300";

beforeAll(() => waitForServerVersions(consul.target()));

const instance = (nodeId: string, serviceId: string, version?: string): TestRecord => ({
  type: 0,
  value: {
    ID: nodeId,
    Node: "server",
    Address: "10.0.0.1",
    Service: { ID: serviceId, Service: "consul", Port: 8300, Meta: version ? { version } : {} },
  },
});

async function inspect(raftId: string, records: TestRecord[]): Promise<Inspection> {
  const meta = { Configuration: { Servers: [{ Suffrage: 0, ID: raftId, Address: address }] } };
  async function* read(): AsyncGenerator<Buffer> {
    yield writeArchive({ records, meta });
  }
  return (await inspectArchive(read())).inspection;
}

const server = instance("a", "consul", "1.5.0");
const withSecondInstance = await inspect("a", [server, instance("a", "consul-ui")]);
const withAddressAsId = await inspect(address, [server]);
const withOldNode = await inspect("new", [server]);
const noSnapshot: Situation["fails"] = [[/v1\/snapshot/]];

async function read({ rules, token, fails = [], peers, live, rollback }: Situation) {
  const { proxy, connection } = await consul.behindProxy();
  for (const [path, times] of fails)
    await proxy.use(
      { kind: "answer-at-once", status: 500, text: "not now" },
      { path, ...(times && { times }) },
    );
  if (peers)
    await proxy.use(
      { kind: "answer-at-once", status: 200, text: JSON.stringify(peers) },
      { path: /status\/peers/ },
    );
  let waitedMs = 0;
  const timer = {
    monotonicMs: () => waitedMs,
    sleep: async (ms: number) => {
      waitedMs += ms;
    },
  };
  const version = await readServersVersion(
    { ...connection, token: token ?? (await consul.tokenWith(rules ?? aclWrite)) },
    { getLiveSnapshot: async () => live, rollback, signal: new AbortController().signal, timer },
  );
  return [version, waitedMs];
}

it.each<[string, Situation, unknown]>([
  ["Autopilot", { rules: 'operator = "read"' }, real],
  ["gossip", { rules: nodes }, real],
  ["a new snapshot", {}, real],
  ["the catalog", { rules: catalog, fails: [[/agent\/members/]] }, real],
  ["a server's own instance, and not a second one", { live: withSecondInstance }, "1.5.0"],
  ["a server whose raft ID is its address", { live: withAddressAsId }, "1.5.0"],
  [
    "the restore, for a rollback onto the same servers",
    { live: withOldNode, rollback: { inspection: withOldNode, version: "1.6.0" } },
    "1.6.0",
  ],
])("the version comes from %s", async (_, situation, version) => {
  expect(await read(situation)).toEqual([version, 0]);
});

it.each<[string, Situation]>([
  ["an old node at a server's address", { live: withOldNode }],
  [
    "a catalog that a snapshot shows to be outdated",
    { rules: `${catalog} ${aclWrite}`, live: withOldNode, fails: [[/agent\/members/]] },
  ],
  [
    "the restore, for a rollback onto other servers",
    { live: withOldNode, rollback: { inspection: withSecondInstance, version: "1.6.0" } },
  ],
])("the version doesn't come from %s, but from the next attempt", async (_, situation) => {
  expect(await read(situation)).toEqual([real, 500]);
});

it.each<[string, Situation, number]>([
  ["no source answers", { fails: noSnapshot }, 30_000],
  ["gossip and the catalog lack a server", { rules: catalog, peers: [address] }, 30_000],
  ["Consul doesn't know the token", { token: "00000000-0000-0000-0000-00000000dead" }, 0],
])("the version is unknown if %s", async (_, situation, waitedMs) => {
  expect(await read(situation)).toEqual([null, waitedMs]);
});
