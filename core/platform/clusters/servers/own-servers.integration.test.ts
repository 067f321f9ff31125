import { afterAll, afterEach, beforeAll, beforeEach, expect, it, onTestFinished, vi } from "vitest";
import { type Datacenter, toScopeKey } from "#core/kernel/operations/scope.ts";
import { preflightNames } from "#core/restore/full/names.ts";
import { type ConsulCluster, startConsulServer } from "#testing/consul-cluster.ts";
import { fetchArchive } from "#testing/consul-http.ts";
import { type Federation, startConsulFederation } from "#testing/consul-wan.ts";
import { type FaultProxy, startFaultProxy } from "#testing/faults/fault-proxy.ts";
import { isWrite } from "#testing/faults/is-write.ts";
import { folderWith } from "#testing/fixtures/folder-fixture.ts";
import { endedPreflight, quickRestores, restoreWords } from "#testing/fixtures/restore-fixture.ts";
import { runHere } from "#testing/fixtures/run-here.ts";
import { refusal } from "#testing/refusal.ts";
import { startRuntime, type TestRuntime } from "#testing/runtime.ts";
import { startGateway } from "#testing/servers/gateway.ts";
import { otherServersText } from "../names.ts";
import { misroutedText } from "./misrouting.ts";

let own: Federation;
let other: ConsulCluster;
let proxy: FaultProxy;
let snapkeep: TestRuntime;

const addressOf = (consul: ConsulCluster): string => consul.target().httpAddress;
const check = async (dc: Datacenter) => (await snapkeep.execute("datacenters.check", dc)).health;

async function afterRound(dc: Datacenter) {
  await snapkeep.runtime.checkLive();
  const { datacenters } = await snapkeep.execute("clusters.datacenters", {});
  return datacenters.find((health) => toScopeKey(health) === toScopeKey(dc));
}

async function openAlerts() {
  const { alarms: alerts } = await snapkeep.execute("alerts.list", {});
  return alerts.filter(
    ({ condition, endedAt }) => ["address", "unreachable"].includes(condition) && endedAt === null,
  );
}
const expectAlertAbout = (address: string) =>
  expect
    .poll(openAlerts)
    .toMatchObject([
      { condition: "address", severity: "critical", detail: expect.stringContaining(address) },
    ]);

async function connect(name: string, ...addresses: string[]): Promise<Datacenter> {
  const { id } = await snapkeep.execute("clusters.create", { name, addresses });
  const dc = { clusterId: id, datacenter: "dc1" };
  await expect.poll(() => check(dc)).toMatchObject({ serversTotal: 1 });
  return dc;
}

async function restart(): Promise<void> {
  await snapkeep.stop();
  snapkeep = await startRuntime({ consulAddress: "", dataFolder: snapkeep.dataFolder });
}

beforeAll(async () => {
  [own, other] = await Promise.all([startConsulFederation({ dev: true }), startConsulServer({ dev: true })]);
});
afterAll(() => Promise.all([own?.stop(), other?.stop()]));
beforeEach(async () => {
  proxy = await startFaultProxy({ target: addressOf(own.primary) });
  snapkeep = await startRuntime({ consulAddress: "", env: quickRestores });
});
afterEach(async () => {
  vi.unstubAllEnvs();
  await snapkeep.remove();
  await proxy.stop();
});

it("another cluster's address stays aside through an outage, a save and a restart, until it is the only one", async () => {
  const dc = await connect("shop", proxy.address, addressOf(other));
  await expectAlertAbout(addressOf(other));
  const [ownServer, otherServer] = [own.primary, other].map(({ servers }) => servers[0]?.serverAddress);
  expect((await openAlerts())[0]?.detail).toContain(
    `In use: ${proxy.address}, with server ${ownServer}. Set aside: ${addressOf(other)}, with server ${otherServer}.`,
  );
  expect((await snapkeep.execute("clusters.list", {})).clusters[0]?.sides).toMatchObject([
    { addresses: [proxy.address], isInUse: true },
    { addresses: [addressOf(other)], isInUse: false },
  ]);
  const namesAside = expect.stringContaining(`has set aside ${addressOf(other)}`);
  await proxy.use({ kind: "answer-at-once", status: 200, text: '""' }, { path: "/v1/status/leader" });
  await expect.poll(() => check(dc)).toMatchObject({ state: "no_leader", problem: namesAside });
  expect((await snapkeep.execute("datacenters.get", dc)).verdict.sentence).toEqual(namesAside);
  await proxy.clear();
  expect(await snapkeep.take({ ...dc, mode: "stale", address: addressOf(other) })).toMatchObject({
    state: "failed",
  });
  await proxy.use({ kind: "refuse-connections" });
  await snapkeep.execute("clusters.update", {
    id: dc.clusterId,
    name: "renamed",
    addresses: [proxy.address, addressOf(other)],
  });
  await restart();
  expect(await snapkeep.take(dc)).toMatchObject({
    state: "failed",
    failureCode: "consul_unreachable",
    failureText: namesAside,
  });
  expect(await afterRound(dc)).toMatchObject({ state: "unreachable", problem: namesAside });

  await snapkeep.execute("clusters.update", {
    id: dc.clusterId,
    name: "shop",
    addresses: [addressOf(other)],
  });
  expect(await snapkeep.take(dc)).toMatchObject({ state: "verified" });
  await expect
    .poll(async () => (await openAlerts()).map(({ condition }) => condition))
    .not.toContain("address");
});

it.each<[string, (dc: Datacenter, snapshotId: string) => Promise<unknown>]>([
  [
    "preflight",
    async (dc: Datacenter, snapshotId: string) => {
      await endedPreflight(snapkeep, { ...dc, snapshotId });
      return (await check(dc)).leader;
    },
  ],
  ["health round", async (dc: Datacenter) => (await afterRound(dc))?.leader],
  ["snapshot", async (dc: Datacenter) => (await snapkeep.take(dc)).leader],
])("a %s doesn't follow the first address into another cluster", async (_, leaderOf) => {
  // The second address is in another datacenter of the federation.
  const dc = await connect("shop", proxy.address, addressOf(own.secondary));
  const { id, state } = await snapkeep.take({ ...dc, datacenter: "dc2" });
  expect(state).toBe("verified");
  expect(await openAlerts()).toEqual([]);
  proxy.retarget(addressOf(other));
  expect(await leaderOf(dc, id)).not.toBe(other.servers[0]?.serverAddress);
  await expectAlertAbout(proxy.address);
  expect(await leaderOf(dc, id)).toBe(own.primary.servers[0]?.serverAddress);
  expect((await check(dc)).newServersSince).toBeUndefined();
});

it("a health round drops the leader from an address that is set aside between its requests", async () => {
  const dc = await connect("shop", proxy.address, addressOf(own.secondary));
  await afterRound(dc);
  const leaderAnswer = await proxy.hold("answer", { path: "/v1/status/leader?dc=dc1", times: 1 });
  proxy.retarget(addressOf(other));
  const round = afterRound(dc);
  await leaderAnswer.reached;
  await snapkeep.take(dc);
  leaderAnswer.release();
  expect((await round)?.leader).toBe(own.primary.servers[0]?.serverAddress);
  await expectAlertAbout(proxy.address);
});

it.each([
  ["every query", /./, "target", true],
  ["every query, and the servers' IDs are hidden", /./, "target", false],
  ["the query of snapshots", /snapshot/, "impact", true],
])("if a proxy drops %s, dc1 isn't mistaken for dc2", async (_, dropsQueryOf, blocker, hasIds) => {
  const gateway = await startGateway({ target: proxy.address, dropsQueryOf });
  onTestFinished(gateway.stop);
  const dc1 = await connect("shop", gateway.address);
  const dc2 = { ...dc1, datacenter: "dc2" };
  if (!hasIds)
    await proxy.use(
      { kind: "answer-at-once", status: 403, text: "Permission denied" },
      { path: /autopilot|agent\// },
    );
  const { id: snapshotId, state } = await snapkeep.take(dc1);
  expect(state).toBe("verified");
  const cause = expect.stringContaining(misroutedText);
  expect(await snapkeep.take(dc2)).toMatchObject({ state: "failed", failureText: cause });
  const { lines } = await endedPreflight(snapkeep, { ...dc2, snapshotId });
  expect(lines.filter(({ result }) => result === "block")).toMatchObject([{ name: blocker, detail: cause }]);
  if (blocker === "impact") return;
  await expectAlertAbout(gateway.address);
  const { checks } = await snapkeep.execute("clusters.test", { name: "shop", addresses: [gateway.address] });
  expect(checks).toContainEqual(expect.objectContaining({ result: "warning", detail: cause }));
  const { id } = await snapkeep.execute("recoveries.plan", {
    ...dc2,
    snapshotId,
    selections: [{ prefix: "app/" }],
  });
  await expect
    .poll(() => snapkeep.execute("recoveries.get", { id }))
    .toMatchObject({ state: "failed", outcomeText: cause });
});

it("a change to the servers of another connected cluster can be dismissed, and snapshots continue", async () => {
  await connect("standby", addressOf(other));
  const dc = await connect("shop", proxy.address);
  expect(await refusal(snapkeep.execute("clusters.dismissMove", dc))).toContain("no change of servers");
  proxy.retarget(addressOf(other));
  await expect.poll(() => check(dc)).toMatchObject({ movedAddress: proxy.address });
  const { id: snapshotId, state } = await snapkeep.take(dc);
  expect(state).toBe("verified");
  await expectAlertAbout(proxy.address);
  const { verdict } = await snapkeep.execute("datacenters.get", dc);
  expect(verdict).toMatchObject({ tone: "bad", actions: [{ label: "Check address…" }] });

  await snapkeep.execute("clusters.dismissMove", dc);
  await restart();
  expect((await check(dc)).movedAddress).toBeUndefined();
  await expect.poll(openAlerts).toEqual([]);
  const { lines } = await endedPreflight(snapkeep, { ...dc, snapshotId });
  expect(lines.map(({ name }) => name)).toContain("shared_servers");
});

it("a datacenter returns to its own servers unless that change was dismissed", async () => {
  const second = await startFaultProxy({ target: addressOf(own.primary) });
  onTestFinished(second.stop);
  await connect("standby", addressOf(other));
  const dc = await connect("shop", proxy.address, second.address);
  await proxy.use({ kind: "refuse-connections" });
  second.retarget(addressOf(other));
  await expect.poll(() => afterRound(dc)).toMatchObject({ movedAddress: second.address });
  await proxy.clear();
  await restart();
  expect(await snapkeep.take(dc)).toMatchObject({
    state: "verified",
    leader: own.primary.servers[0]?.serverAddress,
  });
});

it("a health round neither waits for a silent address nor accepts unexpected servers before it", async () => {
  const silent = await startFaultProxy({ target: addressOf(own.primary) });
  onTestFinished(silent.stop);
  const dc = await connect("shop", proxy.address, silent.address);
  await silent.use({ kind: "delay-first-byte", delayMs: 60_000 });
  proxy.retarget(addressOf(other));
  expect((await afterRound(dc))?.leader).toBe(own.primary.servers[0]?.serverAddress);
  await silent.use({ kind: "refuse-connections" });
  await expect.poll(() => afterRound(dc)).toMatchObject({ leader: other.servers[0]?.serverAddress });
});

it("without the WAN link, each datacenter is checked, saved and restored at its own address", async () => {
  const west = await startConsulServer({ datacenter: "dc2" });
  onTestFinished(() => west.stop());
  const second = await startFaultProxy({ target: addressOf(own.secondary) });
  onTestFinished(second.stop);
  const dc1 = await connect("shop", proxy.address, second.address);
  const dc2 = { ...dc1, datacenter: "dc2" };
  await snapkeep.take(dc2);
  // Neither of these servers knows the other datacenter.
  proxy.retarget(addressOf(other));
  second.retarget(addressOf(west));
  const leader = west.server.serverAddress;
  await expect.poll(() => afterRound(dc2)).toMatchObject({ state: "ok", isListed: true, leader });
  const { id: snapshotId } = await snapkeep.take(dc2);
  expect(await snapkeep.take(dc1)).toMatchObject({ state: "verified", answeredBy: proxy.address });
  expect(await restoreWords(() => snapkeep, snapshotId).restore(dc2)).toMatchObject({ state: "succeeded" });
  expect(proxy.requests.filter(isWrite)).toEqual([]);

  await second.use({ kind: "refuse-connections" });
  await expect.poll(() => afterRound(dc2)).toMatchObject({ state: "unreachable", isListed: false });
});

it("an address of a cluster with another datacenter name is set aside, too", async () => {
  const lab = await startConsulServer({ dev: true, datacenter: "lab" });
  onTestFinished(() => lab.stop());
  const dc = await connect("shop", proxy.address, addressOf(own.primary));
  await afterRound(dc);
  proxy.retarget(addressOf(lab));
  await restart();
  expect(await afterRound({ ...dc, datacenter: "lab" })).toBeUndefined();
  await expectAlertAbout(proxy.address);
});

it.each([
  ["every query", /./, []],
  ["every query, during a repair", /./, ["--repair-only"]],
  ["the query of snapshots", /snapshot/, []],
  ["that query, and there is no safety snapshot", /snapshot/, ["--without-safety", "a test"]],
])("the restore command sends nothing for dc2 if a proxy drops %s", async (_, dropsQueryOf, flags) => {
  const gateway = await startGateway({ target: proxy.address, dropsQueryOf });
  onTestFinished(gateway.stop);
  vi.stubEnv("CONSUL_HTTP_ADDR", gateway.address);
  const folder = folderWith({ "a.snap": await fetchArchive(own.secondary.target()) });
  const result = await runHere(folder, [
    "restore",
    "a.snap",
    "--dc",
    "dc2",
    "--confirm",
    "dc2",
    "--accept",
    "impact",
    ...flags,
  ]);
  expect(result).toMatchObject({ code: 1, errors: expect.stringContaining(misroutedText) });
  expect(proxy.requests.filter(isWrite)).toEqual([]);
});

it("the restore command sends nothing if other servers answer after its checks", async () => {
  const run = () => proxy.retarget(addressOf(other));
  await proxy.use({ kind: "at-response-byte", atByte: 100, run }, { path: "/v1/snapshot" });
  vi.stubEnv("CONSUL_HTTP_ADDR", proxy.address);
  const folder = folderWith({ "a.snap": await fetchArchive(own.primary.target()) });
  const result = await runHere(folder, [
    "restore",
    "a.snap",
    "--confirm",
    "dc1",
    "--accept",
    preflightNames.join(),
  ]);
  expect(result).toMatchObject({ code: 1, errors: expect.stringContaining(otherServersText) });
  expect(proxy.requests.filter(isWrite)).toEqual([]);
});
