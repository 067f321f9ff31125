import fc from "fast-check";
import { expect } from "vitest";
import { type Repeat, withRepeat } from "#app/_ui/timetable/repeats.ts";
import { usualPlan } from "#app/(console)/schedules/_lib/usual-timetables.ts";
import { dayMs, minuteMs } from "#core/kernel/durations.ts";
import { clusterId } from "../runtime.ts";
import { isSoaking } from "../seed.ts";
import type { BucketWorld } from "./bucket-world.ts";

/** A month has 2,976 quarters of an hour. Only the soak has time for all of them. */
const runsMax = isSoaking ? 3_000 : 31;
const chance = fc.record({ lateMinutes: fc.nat(10), die: fc.nat(isSoaking ? 49 : 9) });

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
  const { schedule, retention, drill } = usualPlan;
  const save = (cron: string) =>
    world.snapkeep.execute("schedules.save", { clusterId, ...schedule, cron, retention });
  const cluster = { id: clusterId, name: "default", addresses: [world.consulAddress] };
  await world.snapkeep.execute("clusters.update", { ...cluster, objectiveFollows: true });
  await save(schedule.cron);
  await world.snapkeep.execute("drills.saveSchedule", { clusterId, datacenter: "dc1", ...drill });
  await liveThroughRun(world, 0);

  await save(withRepeat(schedule.cron, repeat));
  const endMs = world.nowMs() + 31 * dayMs;
  for (const { lateMinutes, die } of fc.sample(chance, { numRuns: runsMax, unbiased: true })) {
    if (world.nowMs() > endMs) break;
    if (die === 0) await world.restart();
    await liveThroughRun(world, lateMinutes);
  }

  const [{ nextAt = null } = {}] = (await world.snapkeep.execute("schedules.list", {})).places;
  await world.pass(Math.floor((Date.parse(nextAt ?? "") - world.nowMs()) / 2));
  await save(schedule.cron);
  await liveThroughRun(world, 0);
}
