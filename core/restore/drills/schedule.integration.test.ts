import { afterAll, afterEach, beforeAll, beforeEach, describe, expect, it, onTestFinished, vi } from "vitest";
import { findConsul } from "#testing/consul-binary.mjs";
import { type SingleServer, startConsulServer } from "#testing/consul-cluster.ts";
import { auditOf, ended } from "#testing/drill-rows.ts";
import { clusterId, startRuntime, type TestRuntime, type TestRuntimeOptions } from "#testing/runtime.ts";
import { askRecords } from "#testing/test-records.ts";
import { waitFor } from "#testing/wait-for.ts";

let consul: SingleServer;
let program: { path: string; version: string };
let snapkeep: TestRuntime;

beforeAll(async () => {
  program = await findConsul({ fetch: true });
  consul = await startConsulServer({ dev: true, acl: true });
});
afterAll(() => consul?.stop());

const options = (env: Record<string, string> = {}): TestRuntimeOptions => ({
  consulAddress: consul.server.httpAddress,
  token: consul.managementToken,
  env: { CONSUL_BIN: program.path, ...env },
});

describe("a schedule", () => {
  const hourMs = 3_600_000;
  const dayMs = 24 * hourMs;
  // A Monday, 03:59 UTC, in the future.
  const beginMs = mondayAhead() + 4 * hourMs - 60_000;
  const iso = (atMs: number) => new Date(atMs).toISOString();
  let nowMs: number;
  const clock = { nowMs: () => nowMs, monotonicMs: () => performance.now() };
  const dc = { clusterId, datacenter: "dc1" };
  const withClock = (): TestRuntimeOptions => ({ ...options(), clock, drillScheduleEveryMs: 25 });

  const list = async () => (await snapkeep.execute("drills.list", {})).rows.reverse();
  const scheduleOf = async (datacenter: string) =>
    (await snapkeep.execute("drills.schedules", {})).schedules.find((each) => each.datacenter === datacenter);
  const schedule = () => scheduleOf("dc1");
  /** The schedules were checked, and this scheduled time has been handled. */
  const waitForSlot = (at: number) =>
    waitFor("the slot", async () =>
      (await schedule())?.lastSlotAt === new Date(at).toISOString() ? true : null,
    );
  /**
   * Two runs of a schedule that is due every minute and has nothing to drill: in between, every schedule was checked.
   * Takes two minutes of the test's clock.
   */
  async function twoLooks(): Promise<void> {
    const other = { ...dc, datacenter: "dc2", cron: "* * * * *" };
    await snapkeep.execute("drills.saveSchedule", other);
    for (const _ of ["first", "second"]) {
      const beforeMs = nowMs;
      nowMs += 60_000;
      await waitFor("a look of the schedule", async () =>
        Date.parse((await scheduleOf("dc2"))?.lastSlotAt ?? "") > beforeMs ? true : null,
      );
    }
  }
  const waitForDrills = (count: number) =>
    waitFor(`${count} drills to have ended`, async () => {
      const rows = await list();
      return rows.length >= count && rows.every(({ state }) => state !== "running") ? rows : null;
    });

  beforeEach(async () => {
    nowMs = beginMs;
    snapkeep = await startRuntime(withClock());
  });
  afterEach(() => snapkeep.remove());

  it("refuses drills that don't fit into memory, with one warning, and leaves the snapshot's result", async () => {
    const { id: snapshotId } = await snapkeep.take();
    await snapkeep.execute("drills.saveSchedule", { ...dc, cron: "0 4 * * *" });
    nowMs += hourMs;
    const [passed] = await waitForDrills(1);
    const limit = vi.spyOn(process, "constrainedMemory").mockReturnValue(50e6);
    onTestFinished(() => limit.mockRestore());
    for (const count of [2, 3]) {
      nowMs += 20 * dayMs;
      expect((await waitForDrills(count)).at(-1)?.outcomeText).toMatch(/^Not enough memory/);
      await snapkeep.runtime.watch();
    }
    const { alarms: alerts } = await snapkeep.execute("alerts.list", {});
    const ofDrills = alerts.filter(({ condition }) => condition === "drill" || condition === "proof");
    expect(ofDrills).toMatchObject([{ condition: "drill", severity: "warning", endedAt: null }]);
    expect(ofDrills[0]?.title).toContain("could not start for lack of memory");
    expect(await snapkeep.snapshotRow(snapshotId)).toMatchObject({
      drill: { id: passed?.id, state: "passed" },
    });
  });

  it("drills the latest verified snapshot on time, as Snapkeep itself, with the same audit entries as any drill", async () => {
    await snapkeep.take();
    nowMs += 1_000;
    const newest = await snapkeep.take();
    await snapkeep.execute("drills.saveSchedule", { ...dc, cron: "0 4 * * *" });
    expect(await schedule()).toMatchObject({
      nextAt: iso(beginMs + 60_000),
      lastSlotAt: null,
      lastDrill: null,
    });
    nowMs = beginMs + 61_000;
    const [row] = await waitForDrills(1);
    expect(row).toMatchObject({
      state: "passed",
      trigger: "schedule",
      byName: "schedule",
      snapshotId: newest.id,
    });
    expect(await schedule()).toMatchObject({
      nextAt: iso(beginMs + 60_000 + dayMs),
      lastSlotAt: iso(beginMs + 60_000),
      lastDrill: { id: row?.id },
    });
    expect(row === undefined ? [] : await auditOf(snapkeep, row)).toEqual([
      "snapshot.drill intent schedule",
      "snapshot.drill ok schedule",
    ]);
  });

  it("runs only the latest missed time after downtime, and none twice after the clock was set back", async () => {
    await snapkeep.take();
    await snapkeep.execute("drills.saveSchedule", { ...dc, cron: "0 * * * *" });
    const { dataFolder } = snapkeep;
    await snapkeep.stop();
    nowMs = beginMs + 3 * dayMs;
    snapkeep = await startRuntime({ ...withClock(), dataFolder });
    const newestMs = beginMs + 3 * dayMs - 59 * 60_000;
    await waitForDrills(1);
    await waitForSlot(newestMs);
    // The same two hours pass again.
    nowMs = newestMs - 2 * hourMs;
    await twoLooks();
    nowMs = newestMs - hourMs + 1_000;
    await snapkeep.take();
    await twoLooks();
    nowMs = newestMs + hourMs + 1_000;
    await waitForSlot(newestMs + hourMs);
    const rows = await waitForDrills(2);
    expect(rows).toHaveLength(2);
    expect(await slotsOf(snapkeep.dataFolder)).toEqual(
      [newestMs, newestMs + hourMs].map((at) => new Date(at).toISOString()),
    );
  });

  it("a drill that is due while another one runs starts when that has ended", async () => {
    const { id: snapshotId } = await snapkeep.take();
    await snapkeep.execute("drills.saveSchedule", { ...dc, cron: "0 4 * * *" });
    const byHand = await snapkeep.execute("drills.start", { snapshotId });
    nowMs = beginMs + 61_000;
    const rows = await waitForDrills(2);
    expect(rows.map(({ trigger, state }) => `${trigger} ${state}`)).toEqual([
      "manual passed",
      "schedule passed",
    ]);
    expect(rows[0]?.id).toBe(byHand.id);
    const refused = (await snapkeep.auditRows()).filter((row) => row.outcome === "failed");
    expect(refused).toEqual([]);
  });

  it("waits for the end of a restore; a manual drill doesn't", async () => {
    const { id: snapshotId } = await snapkeep.take();
    await snapkeep.execute("drills.saveSchedule", { ...dc, cron: "0 4 * * *" });
    await askRecords(
      snapkeep.dataFolder,
      `INSERT INTO "Restore" ("id", "state", "phase", "snapshotId", "clusterId", "clusterName", "datacenter", "reason",
       "byName", "startedAt", "bytesTotal", "correlationId") VALUES ('r-other', 'running', 'sending', '${snapshotId}',
       'c-other', 'c', 'dc9', 'a test', 'ada', '${iso(beginMs)}', 1, 'x-other')`,
    );
    nowMs = beginMs + 61_000;
    // It is still running during many checks of the schedule, which starts its drill afterwards.
    const byHand = await snapkeep.execute("drills.start", { snapshotId });
    expect((await ended(snapkeep, byHand.id)).state).toBe("passed");
    expect((await list()).map(({ trigger }) => trigger)).toEqual(["manual"]);
    expect((await schedule())?.lastSlotAt).toBeNull();
    // This keeps the drills in the order in which they started.
    nowMs += 1_000;
    await askRecords(snapkeep.dataFolder, `UPDATE "Restore" SET "state" = 'failed'`);
    const rows = await waitForDrills(2);
    expect(rows.map(({ trigger, state }) => `${trigger} ${state}`)).toEqual([
      "manual passed",
      "schedule passed",
    ]);
    await waitForSlot(beginMs + 60_000);
  });

  it("a scheduled time that already has a drill doesn't start a second one", async () => {
    const { id: snapshotId } = await snapkeep.take();
    const { id } = await snapkeep.execute("drills.saveSchedule", { ...dc, cron: "0 4 * * *" });
    await askRecords(
      snapkeep.dataFolder,
      `INSERT INTO "Drill" ("id", "state", "phase", "snapshotId", "clusterName", "trigger", "scheduleId", "slot", "byName",
       "startedAt", "correlationId") VALUES ('l-other', 'passed', 'done', '${snapshotId}', 'c', 'schedule', '${id}',
       '${id}@${iso(beginMs + 60_000)}', 'schedule', '${iso(beginMs + 60_000)}', 'x-other')`,
    );
    nowMs = beginMs + 61_000;
    await waitForSlot(beginMs + 60_000);
    expect((await list()).map((row) => row.id)).toEqual(["l-other"]);
  });

  it("doesn't run if it is off or removed; there is one per datacenter; invalid fields are reported", async () => {
    await snapkeep.take();
    const first = await snapkeep.execute("drills.saveSchedule", {
      ...dc,
      cron: "0 4 * * *",
      enabled: false,
    });
    expect((await schedule())?.nextAt).toBeNull();
    nowMs = beginMs + dayMs;
    const second = await snapkeep.execute("drills.saveSchedule", {
      ...dc,
      cron: "30 5 * * *",
      enabled: true,
    });
    expect(second).toEqual(first);
    for (const [cron, words] of [
      ["0 25 * * *", "0 25 * * * isn't a valid cron expression: Invalid value for hour: 25."],
      ["0 4 * * * *", "0 4 * * * * doesn't have five fields."],
      ["0 0 31 2 *", "0 0 31 2 * never runs."],
    ] as const)
      await expect(snapkeep.execute("drills.saveSchedule", { ...dc, cron })).rejects.toMatchObject({
        code: "invalid_input",
        field: "cron",
        userMessage: expect.stringContaining(words),
      });
    expect(await schedule()).toMatchObject({ cron: "30 5 * * *", enabled: true });
    await snapkeep.execute("drills.removeSchedule", first);
    expect(await schedule()).toBeUndefined();
    expect(await list()).toEqual([]);
    const rows = (await snapkeep.auditRows()).filter((row) => row.action.startsWith("drill."));
    expect(rows.map((row) => `${row.action} ${row.outcome}`)).toEqual([
      "drill.schedule ok",
      "drill.schedule ok",
      "drill.schedule failed",
      "drill.schedule failed",
      "drill.schedule failed",
      "drill.unschedule ok",
    ]);
  });
});

/** Midnight, UTC, of a Monday a month from now. */
function mondayAhead(): number {
  const dayMs = 24 * 3_600_000;
  const day = Math.ceil(Date.now() / dayMs) + 31;
  const weekday = new Date(day * dayMs).getUTCDay();
  return (day + ((8 - weekday) % 7)) * dayMs;
}

/** The times that had a drill, in order. */
async function slotsOf(dataFolder: string): Promise<string[]> {
  const rows = await askRecords<{ slot: string }>(dataFolder, 'SELECT "slot" FROM "Drill" ORDER BY "slot"');
  return rows.map(({ slot }) => slot.split("@")[1] ?? "");
}
