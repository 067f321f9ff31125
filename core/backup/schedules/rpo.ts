import { type CronSchedule, measureYearlyRuns } from "#core/kernel/time/cron.ts";
import { dayMs, minuteMs } from "#core/kernel/time/durations.ts";
import type { MonitoringSettings } from "#core/platform/clusters/names.ts";
import { runAllowanceMinutes } from "./names.ts";

/** Going through a year takes milliseconds, and every page needs the RPOs of all datacenters. */
const cachedGaps = new Map<string, number>();
const cachedGapsMax = 5_000;

/** The longest time between two runs. The RPO's margin covers the day on which the clocks change. */
export function computeLongestGapMinutes({ cron }: CronSchedule, now: Date): number {
  const key = `${Math.floor(now.getTime() / dayMs)} ${cron}`;
  const minutes =
    cachedGaps.get(key) ?? measureYearlyRuns({ cron, timeZone: "UTC" }, now).longestGapMs / minuteMs;
  if (cachedGaps.size >= cachedGapsMax) cachedGaps.clear();
  cachedGaps.set(key, minutes);
  return minutes;
}

/** A datacenter's RPO in minutes: the cluster's number, or its schedule's longest interval plus a margin. */
export function computeRpoMinutes(
  cluster: Pick<MonitoringSettings, "objectiveMinutes" | "objectiveFollows">,
  schedule: (CronSchedule & { enabled: boolean }) | null,
  now: Date,
): number {
  if (!cluster.objectiveFollows || !schedule?.enabled) return cluster.objectiveMinutes;
  return computeLongestGapMinutes(schedule, now) + runAllowanceMinutes;
}
