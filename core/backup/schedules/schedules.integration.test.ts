import { afterAll, afterEach, beforeAll, beforeEach, describe, expect, it, onTestFinished } from "vitest";
import { hourMs, minuteMs } from "#core/kernel/time/durations.ts";
import { type SingleServer, startConsulServer } from "#testing/consul-cluster.ts";
import { type FaultProxy, startFaultProxy } from "#testing/faults/fault-proxy.ts";
import type { HoldPoint } from "#testing/faults/hold.ts";
import { startKillableServer } from "#testing/faults/killable-server.ts";
import { clusterId, type createAsk, startRuntime, type TestRuntime } from "#testing/runtime.ts";
import { askRecords } from "#testing/test-records.ts";
import { waitFor } from "#testing/wait-for.ts";
import type { ScheduleRun } from "./contract.ts";

const dc = { clusterId, datacenter: "dc1" };
const hourly = { ...dc, cron: "0 * * * *" };

let consul: SingleServer;
let proxy: FaultProxy;
beforeAll(async () => {
  consul = await startConsulServer({ dev: true });
  proxy = await startFaultProxy({ target: consul.server.httpAddress });
});
afterEach(() => proxy.clear());
afterAll(async () => {
  await proxy?.stop();
  await consul?.stop();
});

type Ask = Pick<ReturnType<typeof createAsk>, "execute">;
const runsOf = async (ask: Ask): Promise<ScheduleRun[]> => (await ask.execute("schedules.runs", dc)).rows;

/** Waits until the latest run is in this state. */
const waitForRun = (ask: Ask, state: ScheduleRun["state"]): Promise<ScheduleRun> =>
  waitFor(`a run that is ${state}`, async () => {
    const [run] = await runsOf(ask);
    return run?.state === state ? run : null;
  });

describe("a schedule", () => {
  // One minute before a full hour of the next day, so later than the end of this test.
  const beginMs = Math.ceil(Date.now() / hourMs) * hourMs + 24 * hourMs - minuteMs;
  const iso = (atMs: number) => new Date(atMs).toISOString();
  let nowMs: number;
  let passedMs = 0;
  let snapkeep: TestRuntime;
  const start = (dataFolder?: string) =>
    startRuntime({
      consulAddress: proxy.address,
      clock: { nowMs: () => nowMs, monotonicMs: () => performance.now() + passedMs },
      scheduleEveryMs: 25,
      ...(dataFolder === undefined ? {} : { dataFolder }),
    });

  beforeEach(async () => {
    nowMs = beginMs;
    snapkeep = await start();
    await snapkeep.execute("schedules.save", hourly);
  });
  afterEach(() => snapkeep.remove());

  it("takes a snapshot on time, as Snapkeep itself, with the same audit entries as any snapshot", async () => {
    expect(await runsOf(snapkeep)).toEqual([]);
    nowMs += minuteMs + 10;
    const run = await waitForRun(snapkeep, "verified");
    expect(run).toMatchObject({ dueAt: iso(beginMs + minuteMs), attempts: 0, times: 1, text: null });
    const taken = await snapkeep.snapshotRow(run.snapshotId ?? "");
    expect(taken).toMatchObject({ state: "verified", source: "schedule", byName: "schedule" });
    const rows = (await snapkeep.auditRows()).filter((row) => row.correlationId === taken?.correlationId);
    expect(rows.map((row) => `${row.action} ${row.outcome} ${row.actorName}`)).toEqual([
      "snapshot.take intent schedule",
      "snapshot.take ok schedule",
    ]);
    const { places: datacenters } = await snapkeep.execute("schedules.list", {});
    expect(datacenters).toEqual([
      expect.objectContaining({ ...dc, nextAt: iso(beginMs + minuteMs + hourMs), lastRun: run }),
    ]);
  });

  it("retries a run if Consul was unavailable, and counts the failed attempts", async () => {
    await proxy.use({ kind: "answer-at-once", status: 503, text: "busy" }, { path: "/v1/snapshot" });
    nowMs += minuteMs;
    const waiting = await waitForRun(snapkeep, "retrying");
    expect(waiting).toMatchObject({
      attempts: 1,
      nextTryAt: iso(nowMs + minuteMs),
      text: expect.stringMatching(/./),
    });
    await proxy.clear();
    nowMs += minuteMs;
    const run = await waitForRun(snapkeep, "verified");
    expect(run).toMatchObject({ id: waiting.id, attempts: 1, text: null });
    expect(await runsOf(snapkeep)).toHaveLength(1);
  });

  it("skips a run while the previous one is in progress, and reports it", async () => {
    const held = await proxy.hold("answer", { path: "/v1/snapshot", times: 1 });
    nowMs += minuteMs;
    await held.reached;
    nowMs += hourMs;
    const skipped = await waitForRun(snapkeep, "skipped");
    expect(skipped.text).toContain("snapshot was still running");
    held.release();
    await waitFor("the first to end", async () =>
      (await runsOf(snapkeep))[1]?.state === "verified" ? true : null,
    );
  });

  it("waits while the datacenter is restored, and while it is disabled", async () => {
    const { id: snapshotId } = await snapkeep.take();
    await askRecords(
      snapkeep.dataFolder,
      `INSERT INTO "Restore" ("id", "state", "phase", "snapshotId", "clusterId", "clusterName", "datacenter", "reason",
       "byName", "startedAt", "bytesTotal", "correlationId") VALUES ('r-other', 'running', 'sending', '${snapshotId}',
       '${clusterId}', 'c', 'dc1', 'a test', 'ada', '${iso(beginMs)}', 1, 'x-other')`,
    );
    nowMs += minuteMs;
    // Two more snapshots, which let the schedule check this due time twice more.
    await snapkeep.take();
    await snapkeep.take();
    expect(await runsOf(snapkeep)).toEqual([]);
    await askRecords(snapkeep.dataFolder, `UPDATE "Restore" SET "state" = 'failed'`);
    await waitForRun(snapkeep, "verified");
    await snapkeep.execute("schedules.save", { ...hourly, enabled: false });
    nowMs += hourMs;
    await snapkeep.take();
    await snapkeep.take();
    expect(await runsOf(snapkeep)).toHaveLength(1);
  });

  it("still runs at a time that it already ran at while the clock was a day ahead", async () => {
    nowMs += 24 * hourMs + minuteMs;
    const early = await waitForRun(snapkeep, "verified");
    nowMs -= 24 * hourMs + minuteMs;
    await snapkeep.take();
    nowMs += 24 * hourMs + minuteMs;
    passedMs += 24 * hourMs + minuteMs;
    const real = await waitFor("the same time again", async () => {
      const runs = await runsOf(snapkeep);
      return (
        runs.find(
          ({ id, dueAt, state }) => dueAt === early.dueAt && id !== early.id && state === "verified",
        ) ?? null
      );
    });
    expect(real.snapshotId).not.toBe(early.snapshotId);
  });

  it("takes only the latest missed one after downtime, and reports how many were missed", async () => {
    nowMs += minuteMs;
    await waitForRun(snapkeep, "verified");
    await snapkeep.stop();
    nowMs += 5 * hourMs;
    snapkeep = await start(snapkeep.dataFolder);
    const [run, missed] = await waitFor("the newest one", async () => {
      const runs = await runsOf(snapkeep);
      return runs.length === 3 && runs[0]?.state === "verified" ? runs : null;
    });
    expect(run?.dueAt).toBe(iso(beginMs + minuteMs + 5 * hourMs));
    expect(missed).toMatchObject({ state: "missed", times: 4, dueAt: iso(beginMs + minuteMs + 4 * hourMs) });
    const recent = await snapkeep.execute("schedules.recent", {});
    expect(recent).toMatchObject({ count: 3, badCount: 1, bad: [{ id: missed?.id, runs: 4 }] });
    expect(recent.places).toMatchObject([
      { ...dc, runs: [{ state: "verified" }, { state: "missed", times: 4 }, { state: "verified" }] },
    ]);
    expect(recent.places[0]?.archiveBytes).toBeGreaterThan(0);
    expect(missed?.text).not.toContain("At most");
  });

  it("says that it stopped counting the missed ones after a long downtime", async () => {
    nowMs += minuteMs;
    await waitForRun(snapkeep, "verified");
    await snapkeep.stop();
    nowMs += 150 * hourMs;
    snapkeep = await start(snapkeep.dataFolder);
    const missed = await waitFor(
      "the missed runs",
      async () => (await runsOf(snapkeep)).find(({ state }) => state === "missed") ?? null,
    );
    expect(missed).toMatchObject({ times: 100, text: expect.stringContaining("At most 100 missed runs") });
  });
});

describe("a scheduled snapshot interrupted by SIGKILL", () => {
  it.each([
    ["after the verification, but before the archive's rename, is taken again", "commit:before", 2],
    ["after the archive's rename, but before its row is saved, is kept", "commit:after", 1],
  ] as const)("%s", async (_when, point, asked) => {
    const victim = await startKillableServer({ consulAddress: proxy.address });
    const { dataFolder } = victim;
    const seen = proxy.requests.length;
    const takes = () => proxy.requests.slice(seen).filter(({ url }) => url.startsWith("/v1/snapshot"));
    const hold = await victim.holdNext(point satisfies HoldPoint);
    await victim.execute("schedules.save", hourly);
    // As if the schedule had been saved yesterday, so it is due at once.
    const yesterday = new Date(Date.now() - 24 * hourMs).toISOString();
    await askRecords(dataFolder, `UPDATE "Schedule" SET "updatedAt" = '${yesterday}'`);
    await victim.execute("schedules.save", { ...hourly, datacenter: "other", enabled: false });
    await hold.reached;
    await victim.kill();
    const snapkeep = await startRuntime({ consulAddress: proxy.address, dataFolder });
    onTestFinished(snapkeep.remove);
    const run = await waitForRun(snapkeep, "verified");
    expect(takes()).toHaveLength(asked);
    const kept = (await snapkeep.execute("snapshots.list", {})).rows.filter(
      (row) => row.state === "verified",
    );
    expect(kept.map(({ id }) => id)).toEqual([run.snapshotId]);
  });
});
