import { setRecentlyUsed } from "#core/kernel/collections/recently-used.ts";
import { type CronSchedule, measureYearlyRuns } from "#core/kernel/time/cron.ts";
import { dayMs } from "#core/kernel/time/durations.ts";

const usualLimitDays = 35;
/** Time to repeat a scheduled drill that has failed. */
const marginDays = 5;
/** Any fixed day gives the console and a report about the past the same limit. This one begins a leap year. */
const measuredFrom = new Date("2024-01-01T00:00:00Z");
/** Measuring a schedule takes longer than a page may, and a fleet has few different ones. */
const limitsByCron = new Map<string, number>();
const cachedLimitsMax = 200;

/**
 * For how many days a drill or a restore proves that a datacenter can be restored. A drill schedule with longer pauses
 * extends that. The console, alerts and the evidence report all use this rule.
 */
export function computeProofLimitDays(
  schedule: (Pick<CronSchedule, "cron"> & { enabled: boolean }) | null,
): number {
  if (!schedule?.enabled) return usualLimitDays;
  const { cron } = schedule;
  const limitDays = limitsByCron.get(cron) ?? measureLimitDays(cron);
  setRecentlyUsed(limitsByCron, cron, limitDays, cachedLimitsMax);
  return limitDays;
}

function measureLimitDays(cron: string): number {
  const { longestGapMs } = measureYearlyRuns({ cron, timeZone: "UTC" }, measuredFrom);
  return Math.max(usualLimitDays, Math.ceil(longestGapMs / dayMs) + marginDays);
}
