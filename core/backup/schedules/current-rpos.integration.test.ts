import { afterAll, afterEach, beforeAll, beforeEach, expect, it } from "vitest";
import { dayMs, hourMs } from "#core/kernel/time/durations.ts";
import { evidenceReport } from "#core/monitoring/evidence/contract.ts";
import { type SingleServer, startConsulServer } from "#testing/consul-cluster.ts";
import { type FaultProxy, startFaultProxy } from "#testing/faults/fault-proxy.ts";
import { clusterId, newDataFolder, startRuntime, type TestRuntime } from "#testing/runtime.ts";
import { askRecords } from "#testing/test-records.ts";

const [hourly, daily] = ["30 * * * *", "0 0 * * *"];
let consul: SingleServer;
let proxy: FaultProxy;
let snapkeep: TestRuntime;
let hours = 0;
const midnightMs = Math.ceil(Date.now() / dayMs) * dayMs;
const clock = {
  nowMs: () => midnightMs + hours * hourMs,
  monotonicMs: () => performance.now() + hours * hourMs,
};

/** No schedule runs, so that each test decides which snapshots there are. */
const start = (dataFolder: string) =>
  startRuntime({ consulAddress: proxy.address, dataFolder, clock, scheduleEveryMs: dayMs });
const schedule = (cron: string, datacenter: string | null = null) =>
  snapkeep.execute("schedules.save", { clusterId, datacenter, cron });
const update = (settings: object) =>
  snapkeep.execute("clusters.update", {
    id: clusterId,
    name: "prod",
    addresses: [proxy.address],
    ...settings,
  });

async function standing(): Promise<string> {
  await snapkeep.runtime.watch();
  const [dc] = (await snapkeep.execute("clusters.datacenters", {})).datacenters;
  const { alarms: alerts } = await snapkeep.execute("alerts.list", {});
  const isOverdue = alerts.some(({ condition, endedAt }) => condition === "overdue" && endedAt === null);
  return `${(dc?.objectiveMinutes ?? 0) / 60} h, ${isOverdue ? "overdue" : "met"}`;
}

beforeAll(async () => {
  consul = await startConsulServer({ dev: true });
  proxy = await startFaultProxy({ target: consul.server.httpAddress });
});
beforeEach(async () => {
  hours = 0;
  snapkeep = await start(newDataFolder());
  await update({ objectiveFollows: true });
  await schedule(daily);
  await snapkeep.take();
  await expect.poll(standing).toBe("25 h, met");
  hours = 20;
});
afterEach(() => snapkeep.remove());
afterAll(async () => {
  await proxy?.stop();
  await consul?.stop();
});

it("a shorter RPO applies with the next snapshot, and a longer one at once", async () => {
  const { id } = await schedule(hourly, "dc1");
  expect(await standing()).toBe("25 h, met");
  hours = 20.5;
  await snapkeep.take();
  expect(await standing()).toBe("2 h, met");
  await snapkeep.execute("schedules.remove", { id });
  expect(await standing()).toBe("25 h, met");
});

it("if the next run leaves no snapshot, it applies an hour later, also after a restart", async () => {
  await schedule(hourly);
  expect(await standing()).toBe("25 h, met");
  await snapkeep.stop();
  hours = 21.25;
  snapkeep = await start(snapkeep.dataFolder);
  expect(await standing()).toBe("25 h, met");
  hours = 21.5;
  expect(await standing()).toBe("2 h, overdue");
  await schedule("*/15 * * * *");
  expect(await standing()).toBe("2 h, overdue");
});

it("a program that only knows the number keeps the setting, until it sends another number", async () => {
  await update({ name: "renamed" });
  expect(await standing()).toBe("25 h, met");
  await update({ objectiveMinutes: 360 });
  expect(await standing()).toBe("6 h, overdue");
});

it("the evidence report judges each hour by the RPO that alerts used, also while Snapkeep was stopped", async () => {
  await schedule(hourly);
  expect(await standing()).toBe("25 h, met");
  await snapkeep.stop();
  hours = 22;
  snapkeep = await start(snapkeep.dataFolder);
  expect(await standing()).toBe("2 h, overdue");
  await schedule(daily);
  expect(await standing()).toBe("25 h, met");
  await snapkeep.execute("protection.markNotNeeded", { clusterId, fact: "copy", reason: "a <lab>" });
  hours = 23;
  const day = new Date(midnightMs).toISOString().slice(0, 10);
  const report = async (format: "html" | "json") =>
    (await snapkeep.execute("evidence.report", { from: day, to: day, format })).content;
  expect(evidenceReport.parse(JSON.parse(await report("json"))).datacenters).toMatchObject([
    {
      objectiveMinutes: 1_500,
      objectives: [
        { minutes: 1_500, isMet: true },
        { minutes: 120, isMet: false, from: `${day}T21:30:00.000Z` },
        { minutes: 1_500, isMet: true, from: `${day}T22:00:00.000Z` },
      ],
    },
  ]);
  const [firstPage, rest] = (await report("html")).split("</section>");
  for (const text of [
    "missed the recovery point objective",
    "from 25 h to 2 h",
    "from 2 h to 25 h",
    "not needed: Off-host copy",
  ])
    expect(firstPage).toContain(text);
  expect(rest).not.toContain("<lab>");
});

it("an upgrade during the wait for a first run doesn't judge the past by that wait's longer RPO", async () => {
  await schedule(hourly);
  expect(await standing()).toBe("25 h, met");
  await snapkeep.stop();
  await askRecords(
    snapkeep.dataFolder,
    `DELETE FROM "Setting" WHERE "key" = ?`,
    "schedules.objectiveHistory",
  );
  snapkeep = await start(snapkeep.dataFolder);
  expect(await standing()).toBe("25 h, met");
  hours = 21;
  const day = new Date(midnightMs).toISOString().slice(0, 10);
  const { content } = await snapkeep.execute("evidence.report", { from: day, to: day, format: "json" });
  expect(evidenceReport.parse(JSON.parse(content)).datacenters).toMatchObject([
    { objectiveAssumedUntil: `${day}T20:00:00.000Z`, objectives: [{ minutes: 120 }, { minutes: 1_500 }] },
  ]);
});

it("a preflight that waits for Consul doesn't record the RPO from before a change", async () => {
  const setObjective = async (objectiveMinutes: number) => {
    await update({ objectiveFollows: false, objectiveMinutes });
    await snapkeep.execute("clusters.health", {});
  };
  await setObjective(1_500);
  const { id: snapshotId } = await snapkeep.take();
  const held = await proxy.hold("answer", { path: "/v1/operator/autopilot/health" });
  const { id } = await snapkeep.execute("restores.startPreflight", {
    clusterId,
    datacenter: "dc1",
    snapshotId,
  });
  await held.reached;
  hours = 21;
  await setObjective(60);
  hours = 22;
  held.release();
  await expect
    .poll(async () => (await snapkeep.execute("restores.preflight", { id })).state)
    .not.toBe("running");
  hours = 23;
  const day = new Date(midnightMs).toISOString().slice(0, 10);
  const { content } = await snapkeep.execute("evidence.report", { from: day, to: day, format: "json" });
  const [dc] = evidenceReport.parse(JSON.parse(content)).datacenters;
  expect(dc?.objectives.map(({ minutes }) => minutes)).toEqual([1_500, 60]);
});
