import { randomUUID } from "node:crypto";
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from "vitest";
import { toAppError } from "#core/kernel/errors.ts";
import type { Datacenter } from "#core/kernel/operations/scope.ts";
import { otherServersText } from "#core/platform/clusters/names.ts";
import { reserveAgent, startAgent } from "#testing/consul/consul-agent.ts";
import { type ConsulCluster, startConsulCluster, startConsulServer } from "#testing/consul-cluster.ts";
import { callConsul, readKey, writeKey } from "#testing/consul-http.ts";
import { type FaultProxy, startFaultProxy } from "#testing/faults/fault-proxy.ts";
import { isWrite } from "#testing/faults/is-write.ts";
import { quickRestores, restoreWords } from "#testing/fixtures/restore-fixture.ts";
import { startRuntime, type TestRuntime } from "#testing/runtime.ts";
import { waitFor } from "#testing/wait-for.ts";

// The writes are checked, then what answers at their address changes, and then they run.

type Write = "undo" | "partial restore" | "repair" | "rollback" | "restore";
const reason = "a test";
const template = { extraConfig: { node_id: randomUUID() } };
const running: { stop: () => Promise<unknown> }[] = [];
let snapkeep: TestRuntime;
let proxy: FaultProxy;
let own: ConsulCluster;

function stopLater<Started extends (typeof running)[number]>(started: Started): Started {
  running.push(started);
  return started;
}

async function stopAll(): Promise<void> {
  await snapkeep?.remove();
  await Promise.all(running.splice(0).map((started) => started.stop()));
}

async function startOwnedBy(owner: string, options = {}): Promise<ConsulCluster> {
  const consul = stopLater(await startConsulServer({ dev: true, ...options }));
  await writeKey(consul.target(), "app/owner", owner);
  return consul;
}

/** After an election or a restore, autopilot needs a moment. */
const untilHealthy = (httpAddress: string) =>
  waitFor("healthy servers", async () => {
    const health = await callConsul<{ Healthy: boolean }>(
      { ...own.target(), httpAddress },
      "GET",
      "/v1/operator/autopilot/health",
    );
    return health.Healthy || null;
  });

async function connect(name: string, address: string): Promise<Datacenter> {
  await untilHealthy(address);
  const { id } = await snapkeep.execute("clusters.create", { name, addresses: [address] });
  const dc = { clusterId: id, datacenter: "dc1" };
  await waitFor(
    "its servers",
    async () => (await snapkeep.execute("datacenters.check", dc)).health.serversTotal,
  );
  return dc;
}

async function startConnected(options = {}): Promise<ConsulCluster> {
  const consul = await startOwnedBy("other", options);
  await connect("production", consul.target().httpAddress);
  return consul;
}

async function replaceFollower(): Promise<ConsulCluster> {
  const leader = await own.leader();
  const [follower] = await own.followers();
  const successor = stopLater(
    await startAgent(await reserveAgent(), {
      name: "successor",
      datacenter: "dc1",
      address: own.address,
      mode: "server",
      bootstrapExpect: 0,
      joinLan: [`${own.address}:${leader.ports.serfLan}`],
      joinWan: [],
      acl: null,
      tls: null,
      extra: {},
    }),
  );
  await follower?.kill();
  await waitFor("the successor to vote instead of the follower", async () => {
    await callConsul(own.target(leader), "PUT", `/v1/agent/force-leave/${follower?.name}`);
    const { Servers } = await callConsul<{ Servers: { Name: string; Voter: boolean }[] }>(
      own.target(leader),
      "GET",
      "/v1/operator/autopilot/health",
    );
    const names = Servers.map(({ Name }) => Name);
    const isReplaced = names.includes(successor.name) && names.length === 3;
    return (isReplaced && Servers.every(({ Voter }) => Voter)) || null;
  });
  // Raft refuses a snapshot while a change of its servers is the last entry of its log.
  await writeKey(own.target(leader), "after-the-promotion", "1");
  return own;
}

const endedPlan = (id: string) =>
  waitFor("the partial restore", async () => {
    const row = await snapkeep.execute("recoveries.get", { id });
    return ["planning", "applying", "undoing"].includes(row.state) ? null : row;
  });

/** Each write resolves with its state and its text. */
async function checkWrites(dc: Datacenter): Promise<Record<Write, () => Promise<string>>> {
  await writeKey(own.target(), "app/owner", "snapshot");
  await writeKey(own.target(), "flags/new", "snapshot");
  const { id: snapshotId } = await snapkeep.take(dc);
  const words = restoreWords(() => snapkeep, snapshotId);
  const textOf = (row: { state: string; outcomeText: string | null }) => `${row.state}: ${row.outcomeText}`;
  await writeKey(own.target(), "app/owner", "safety");
  const { id } = await words.restore(dc);
  await writeKey(own.target(), "app/owner", "live");
  await writeKey(own.target(), "flags/new", "live");
  const applied = await snapkeep.execute("recoveries.plan", {
    snapshotId,
    ...dc,
    selections: [{ prefix: "flags/" }],
  });
  await endedPlan(applied.id);
  await snapkeep.execute("recoveries.apply", { id: applied.id, reason });
  await endedPlan(applied.id);
  const plan = await snapkeep.execute("recoveries.plan", {
    snapshotId,
    ...dc,
    selections: [{ prefix: "app/" }],
  });
  await endedPlan(plan.id);
  // The rollback would outdate a preflight in its own cluster.
  const input = await words.input(await connect("staging-again", proxy.address));
  return {
    async undo() {
      await snapkeep.execute("recoveries.undo", { id: applied.id, reason });
      return textOf(await endedPlan(applied.id));
    },
    async "partial restore"() {
      await snapkeep.execute("recoveries.apply", { id: plan.id, reason });
      return textOf(await endedPlan(plan.id));
    },
    repair: () =>
      snapkeep.execute("restores.repairNodes", { id, reason }).then(
        () => "repaired:",
        (error: unknown) => toAppError(error).userMessage,
      ),
    async rollback() {
      const rollback = await snapkeep.execute("restores.returnToSafety", {
        id,
        confirmDatacenter: "dc1",
        reason,
      });
      return textOf(await words.ended(rollback.id));
    },
    async restore() {
      await untilHealthy(proxy.address);
      return textOf(await words.restore(input));
    },
  };
}

const quickAutopilot = { extraConfig: { autopilot: { server_stabilization_time: "1s" } } };
const startOne = () => startOwnedBy("own", template);
const startThree = async () => stopLater(await startConsulCluster(quickAutopilot));

describe.each([
  ["the same servers", startOne, async () => own, true],
  ["some replaced servers", startThree, replaceFollower, true],
  ["rebuilt servers", startOne, () => startOwnedBy("other"), false],
  ["another cluster", startOne, () => startConnected(), false],
  ["a connected clone at other raft addresses", startOne, () => startConnected(template), false],
])("with %s", (_, startOwn, change, isWritten) => {
  let dc: Datacenter;
  let writes: Awaited<ReturnType<typeof checkWrites>>;
  let answering: ReturnType<ConsulCluster["target"]>;

  beforeAll(async () => {
    [own, snapkeep] = await Promise.all([
      startOwn(),
      startRuntime({ consulAddress: "", env: quickRestores }),
    ]);
    proxy = stopLater(await startFaultProxy({ target: own.target().httpAddress }));
    dc = await connect("staging", proxy.address);
    writes = await checkWrites(dc);
    const consul = await change();
    answering = consul.target(await consul.leader());
    proxy.retarget(answering.httpAddress);
  });
  afterAll(stopAll);

  it.each<[Write, string, string]>([
    ["undo", "undone:", "live"],
    ["partial restore", "applied:", "snapshot"],
    ["repair", "repaired:", "snapshot"],
    ["rollback", "succeeded:", "safety"],
    ["restore", "succeeded:", "snapshot"],
  ])(`the %s ${isWritten ? "runs" : "is refused"}`, async (write, result, owner) => {
    const requestsBefore = proxy.requests.length;
    expect(await writes[write]()).toContain(
      isWritten ? result : `${otherServersText} If the servers were really replaced`,
    );
    expect(await readKey(answering, "app/owner")).toBe(isWritten ? owner : "other");
    if (!isWritten) expect(proxy.requests.slice(requestsBefore).filter(isWrite)).toEqual([]);
  });

  it("snapshots continue, also when the datacenter's own servers answer again", async () => {
    expect(await snapkeep.take(dc)).toMatchObject({ state: "verified" });
    proxy.retarget((await own.leader()).httpAddress);
    expect(await snapkeep.take(dc)).toMatchObject({ state: "verified" });
  });
});

it("no record is written if other servers answer after a partial restore has started", async () => {
  onTestFinished(stopAll);
  const other = await startOwnedBy("other");
  [own, snapkeep] = await Promise.all([startOne(), startRuntime({ consulAddress: "" })]);
  proxy = stopLater(await startFaultProxy({ target: own.target().httpAddress }));
  const dc = await connect("staging", proxy.address);
  await callConsul(own.target(), "PUT", "/v1/config", { Kind: "service-defaults", Name: "web" });
  const { id: snapshotId } = await snapkeep.take(dc);
  await callConsul(own.target(), "DELETE", "/v1/config/service-defaults/web");
  const { id } = await snapkeep.execute("recoveries.plan", {
    snapshotId,
    ...dc,
    selections: [{ kind: "config-entry", identity: "service-defaults/web" }],
  });
  await endedPlan(id);
  const run = () => proxy.retarget(other.target().httpAddress);
  await proxy.use({ kind: "at-response-byte", atByte: 0, run }, { path: "/v1/config/service-defaults/web" });
  await snapkeep.execute("recoveries.apply", { id, reason });
  expect(await endedPlan(id)).toMatchObject({
    state: "failed",
    outcomeText: expect.stringContaining(otherServersText),
  });
  expect(await callConsul(other.target(), "GET", "/v1/config/service-defaults")).toEqual([]);
});
