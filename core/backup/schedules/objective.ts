import { type Timetable, yearOf } from "#core/kernel/cron.ts";
import { dayMs, minuteMs } from "#core/kernel/durations.ts";
import type { MonitoringSettings } from "#core/platform/clusters/names.ts";
import { runAllowanceMinutes } from "./names.ts";

/** Going through a year takes milliseconds, and every page needs the objectives of all datacenters. */
const knownGaps = new Map<string, number>();
const knownGapsMax = 5_000;

/** The longest time between two runs. The margin of an objective covers the day on which the clocks change. */
export function longestGapMinutes({ cron }: Timetable, now: Date): number {
  const key = `${Math.floor(now.getTime() / dayMs)} ${cron}`;
  const minutes = knownGaps.get(key) ?? yearOf({ cron, timeZone: "UTC" }, now).longestGapMs / minuteMs;
  if (knownGaps.size >= knownGapsMax) knownGaps.clear();
  knownGaps.set(key, minutes);
  return minutes;
}

/** The objective in minutes that its settings give a datacenter. */
export function objectiveOf(
  cluster: Pick<MonitoringSettings, "objectiveMinutes" | "objectiveFollows">,
  schedule: (Timetable & { enabled: boolean }) | null,
  now: Date,
): number {
  if (!cluster.objectiveFollows || !schedule?.enabled) return cluster.objectiveMinutes;
  return longestGapMinutes(schedule, now) + runAllowanceMinutes;
}
