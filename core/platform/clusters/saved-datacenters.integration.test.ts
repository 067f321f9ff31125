import { afterAll, beforeAll, expect, it, onTestFinished } from "vitest";
import { systemClock } from "#core/kernel/time/clock.ts";
import { type SingleServer, startConsulServer } from "#testing/consul-cluster.ts";
import { startFaultProxy } from "#testing/faults/fault-proxy.ts";
import { clusterId, startRuntime, type TestRuntime } from "#testing/runtime.ts";
import { askRecords } from "#testing/test-records.ts";
import { waitFor } from "#testing/wait-for.ts";

let consul: SingleServer;
let snapkeep: TestRuntime;
const start = (dataFolder?: string) =>
  startRuntime({
    consulAddress: consul.server.httpAddress,
    ...(dataFolder === undefined ? {} : { dataFolder }),
  });
const look = () => snapkeep.execute("clusters.datacenters", {});

beforeAll(async () => {
  consul = await startConsulServer({ dev: true });
  snapkeep = await start();
});
afterAll(async () => {
  await snapkeep?.remove();
  await consul?.stop();
});

it("a cluster without a response is listed with the reason, because its datacenters are unknown", async () => {
  await snapkeep.execute("clusters.create", { name: "typo", addresses: ["127.0.0.1:1"] });
  const found = await waitFor("it to be tried", async () => (await look()).unreached[0] ?? null);
  expect(found).toMatchObject({
    clusterName: "typo",
    problem: expect.stringContaining("connection refused"),
  });
});

it("a cluster that is added during a health round is checked right after it", async () => {
  const proxy = await startFaultProxy({ target: consul.server.httpAddress });
  const held = await proxy.hold("answer", { path: "/v1/catalog/datacenters", times: 1 });
  // The clock stands still, so no regular round is ever due.
  const nowMs = Date.now();
  const own = await startRuntime({
    consulAddress: proxy.address,
    clock: { ...systemClock, nowMs: () => nowMs },
  });
  onTestFinished(async () => void (await Promise.all([own.remove(), proxy.stop()])));
  await held.reached;
  await own.execute("clusters.create", { name: "added", addresses: [consul.server.httpAddress] });
  held.release();
  await expect
    .poll(async () => (await own.execute("clusters.datacenters", {})).datacenters)
    .toContainEqual(expect.objectContaining({ clusterName: "added", state: "ok" }));
});

it("a stop doesn't wait for a health round, and doesn't store its datacenters as unreachable", async () => {
  const target = consul.target().httpAddress;
  const [first, second] = await Promise.all([startFaultProxy({ target }), startFaultProxy({ target })]);
  let own = await startRuntime({ consulAddress: "" });
  onTestFinished(async () => void (await Promise.all([own.remove(), first.stop(), second.stop()])));
  const { dataFolder } = own;
  const stored = async () => {
    const [row] = await askRecords(dataFolder, `SELECT "value" FROM "Setting" WHERE "key" = 'clusters.seen'`);
    return JSON.parse(String(row?.value ?? "[]"));
  };
  await own.execute("clusters.create", { name: "silent", addresses: [first.address, second.address] });
  await expect.poll(stored).toMatchObject([{ state: "ok" }]);
  await own.stop();

  await second.clear();
  const held = await first.hold("answer", { path: "/v1/catalog/datacenters" });
  own = await startRuntime({ consulAddress: "", dataFolder });
  await held.reached;
  await own.stop();
  // A round that had waited for its timeout would have tried the next address.
  expect(second.requests.map(({ url }) => url)).toEqual([]);
  expect(await stored()).toMatchObject([{ state: "ok" }]);
});

it("the last known state of a datacenter stays after an outage and a restart", async () => {
  const before = await waitFor("dc1 to be seen", async () => {
    const [dc1] = (await look()).datacenters;
    return dc1?.consulVersion != null ? dc1 : null;
  });
  expect((await snapkeep.take()).state).toBe("verified");
  await consul.stop();
  await snapkeep.stop();
  snapkeep = await start(snapkeep.dataFolder);
  const after = await waitFor("it to be asked", async () => {
    const [dc1] = (await look()).datacenters;
    return dc1?.state === "unreachable" ? dc1 : null;
  });
  expect(after).toMatchObject({ clusterId, datacenter: "dc1", consulVersion: before.consulVersion });
  expect((await look()).unreached.map(({ clusterName }) => clusterName)).toEqual(["typo"]);
});

it("a datacenter that was only ever seen by an older release is known by its snapshots", async () => {
  const { dataFolder } = snapkeep;
  await snapkeep.stop();
  await askRecords(dataFolder, `DELETE FROM "Setting" WHERE "key" = 'clusters.seen'`);
  snapkeep = await start(dataFolder);
  expect((await look()).datacenters).toMatchObject([{ clusterId, datacenter: "dc1" }]);
});
