import * as fc from "fast-check";
import { expect } from "vitest";
import { type Repeat, rebuildCronForRepeat } from "#app/_ui/timetable/repeats.ts";
import { buildDefaultBackupPlan } from "#app/(console)/schedules/_lib/default-schedules.ts";
import { minuteMs } from "#core/kernel/time/durations.ts";
import { clusterId } from "../runtime.ts";
import { isSoaking } from "../seed.ts";
import type { BucketWorld } from "./bucket-world.ts";

/** The runs of a month. Only the soak has time for all its hours and quarters of an hour, and the daily preset covers its days. */
const runsOf: Record<Repeat, number> = {
  quarter: isSoaking ? 31 * 96 : 8,
  hourly: isSoaking ? 31 * 24 : 8,
  sixHours: isSoaking ? 31 * 4 : 31,
  twelveHours: isSoaking ? 31 * 2 : 31,
  daily: 31,
  weekly: 5,
};

/** In this time zone, October has a day of 25 hours. */
const timeZone = "Europe/Berlin";
export const octoberMs = Date.UTC(new Date().getUTCFullYear() + 1, 9, 2);

/** Each run is up to ten minutes late, and about three of them follow a restart. */
function chances(numRuns: number): Promise<{ lateMinutes: number; restarts: boolean }[]> {
  const restarts = fc.nat(numRuns - 1).map((die) => die < 3);
  return fc.sample(fc.noBias(fc.record({ lateMinutes: fc.nat(10), restarts })), { numRuns });
}

/** Lets the time pass until the next run, which Snapkeep takes itself, and perhaps a drill. */
async function liveThroughRun(world: BucketWorld, lateMinutes: number): Promise<void> {
  const { execute } = world.snapkeep;
  const scheduled = async () => (await execute("schedules.list", {})).places[0];
  const dueAt = (await scheduled())?.nextAt ?? "";
  // The latest snapshot is oldest just before the run.
  await world.pass(Date.parse(dueAt) - world.nowMs() - 1);
  await world.pass(lateMinutes * minuteMs + 1);
  await expect.poll(scheduled).toMatchObject({ lastRun: { dueAt, state: "verified" } });
  await world.work();
  const drills = async () => (await execute("drills.list", {})).rows.map(({ state }) => state);
  await expect.poll(drills).not.toContain("running");
}

/** A team accepts the setup's plan, chooses a preset after the first run, and returns to the plan a month later. */
export async function liveCalmMonth(world: BucketWorld, repeat: Repeat): Promise<void> {
  const { schedule, retention, drill } = buildDefaultBackupPlan("UTC");
  const save = (changes: Partial<typeof schedule> = {}) =>
    world.snapkeep.execute("schedules.save", { clusterId, ...schedule, ...changes, retention });
  const cluster = { id: clusterId, name: "default", addresses: [world.consulAddress] };
  await world.snapkeep.execute("clusters.update", { ...cluster, objectiveFollows: true });
  await save();
  await world.snapkeep.execute("drills.saveSchedule", { clusterId, datacenter: "dc1", ...drill });
  await liveThroughRun(world, 0);

  await save({ cron: rebuildCronForRepeat(schedule.cron, repeat), timeZone });
  for (const { lateMinutes, restarts } of await chances(runsOf[repeat])) {
    if (restarts) await world.restart();
    await liveThroughRun(world, lateMinutes);
  }

  const [{ nextAt = null } = {}] = (await world.snapkeep.execute("schedules.list", {})).places;
  await world.pass(Math.floor((Date.parse(nextAt ?? "") - world.nowMs()) / 2));
  await save();
  await liveThroughRun(world, 0);
}

/** A program takes a snapshot each day, with the API's objective of 24 hours. The clocks change on the last day. */
export async function liveMonthWithoutSchedule(world: BucketWorld): Promise<void> {
  await world.snapkeep.execute("retention.save", { clusterId, ...buildDefaultBackupPlan("UTC").retention });
  for (const [day, { lateMinutes, restarts }] of (await chances(31)).entries()) {
    if (restarts) await world.restart();
    const minutes = day % 2 === 0 ? lateMinutes : -lateMinutes;
    await world.live((day === 30 ? 25 : 24) + minutes / 60);
  }
}
