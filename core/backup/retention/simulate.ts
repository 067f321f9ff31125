import { sumField } from "#core/kernel/collections/sum.ts";
import { type CronSchedule, listRunsOfPastYear } from "#core/kernel/time/cron.ts";
import { dayMs, hourMs, minuteMs } from "#core/kernel/time/durations.ts";
import { createTimeZoneConverter } from "#core/kernel/time/time-zone.ts";
import { type RuleName, ruleNames } from "./names.ts";
import { planRetention, type RetentionCandidate, type RetentionRules } from "./plan.ts";

const quarterMs = 15 * minuteMs;

export type SimulatedYear = {
  /** Runs in a year. */
  runs: number;
  /** How many of them would stay. */
  keptRuns: number;
  /**
   * The remaining snapshots. Of those that only stay because of the minimum age, only the latest of each hour, or of
   * each day long ago.
   */
  kept: { at: string; by: RuleName[] }[];
};

/** `otherKeptRuns`: how many runs besides the latest stay because of the minimum age. */
type RunGroup = { latestAt: number; runs: number; otherKeptRuns: number };

/** Simulates what the rules keep after a year of a schedule without failures. Both use the schedule's time zone. */
export function simulateRetentionYear(
  schedule: CronSchedule,
  rules: Omit<RetentionRules, "timeZone">,
  now: number,
): SimulatedYear {
  const groups = groupPastYearRuns(now, schedule, rules);
  const candidates = groups.map(
    ({ latestAt: takenAt }): RetentionCandidate => ({
      id: String(takenAt),
      state: "verified",
      takenAt,
      receivedAt: takenAt,
      pinned: false,
      isProven: false,
    }),
  );
  const reasons = planRetention(candidates, { ...rules, timeZone: schedule.timeZone }, now);
  const keptSnapshots = candidates
    .map(({ id, takenAt }) => {
      const keepReasons = reasons.get(id) ?? [];
      const by = ruleNames.filter((rule) => keepReasons.some((reason) => reason.by === rule));
      return keepReasons.length === 0 ? null : { at: new Date(takenAt).toISOString(), by };
    })
    .filter((snapshot) => snapshot !== null);
  return {
    runs: sumField(groups, "runs"),
    keptRuns: groups.reduce((sum, { otherKeptRuns }) => sum + otherKeptRuns, keptSnapshots.length),
    kept: keptSnapshots,
  };
}

/**
 * Groups the runs of a year, newest first, so that only the latest of a group can matter to the rules. The last runs have
 * one each, then a group is an hour while hourly rules apply, and before that a day. For a run each minute, that leaves one
 * in a thousand.
 */
function groupPastYearRuns(
  now: number,
  schedule: CronSchedule,
  { last, hourly, leastDays }: Omit<RetentionRules, "timeZone">,
): RunGroup[] {
  const zone = createTimeZoneConverter(schedule.timeZone);
  const localNowMs = zone.toLocal(now);
  const minimumAgeStartMs = localNowMs - leastDays * dayMs;
  const { dates, minutes } = listRunsOfPastYear(schedule, Math.floor(localNowMs / dayMs) * dayMs);
  const timesOfDayMs = minutes.toReversed().map((minute) => minute * minuteMs);
  const locateRun = createRunLocator(zone);
  const groups: RunGroup[] = [];
  const hours: number[] = [];
  for (const date of dates.toReversed()) {
    const isFar = groups.length >= last && hours.length >= hourly && date < localNowMs - 2 * dayMs;
    const isYoung = date > minimumAgeStartMs;
    const isWhole = date > localNowMs - 364 * dayMs && (isYoung || date + dayMs <= minimumAgeStartMs);
    if (isFar && isWhole) {
      const latestAt = zone.toUtc(date + (timesOfDayMs[0] ?? 0));
      groups.push({ latestAt, runs: minutes.length, otherKeptRuns: isYoung ? minutes.length - 1 : 0 });
      continue;
    }
    for (const localMs of timesOfDayMs.map((timeOfDayMs) => date + timeOfDayMs)) {
      if (localMs > localNowMs || localMs <= localNowMs - 365 * dayMs) continue;
      const { offsetMs, hour } = locateRun(localMs);
      const isNewHour = hour !== hours.at(-1);
      if (isNewHour) hours.push(hour);
      const group = groups.at(-1);
      if (group === undefined || isNewHour || groups.length < last)
        groups.push({ latestAt: localMs + offsetMs, runs: 1, otherKeptRuns: 0 });
      else {
        group.runs += 1;
        if (localMs > minimumAgeStartMs) group.otherKeptRuns += 1;
      }
    }
  }
  return groups;
}

/** In every time zone, an hour starts at a quarter hour. Calculating the offset is slow, so runs in a row share it. */
function createRunLocator(zone: ReturnType<typeof createTimeZoneConverter>) {
  let latest = { quarter: Number.NaN, offsetMs: 0, hour: 0 };
  return function locateRun(localMs: number) {
    const quarter = Math.floor(localMs / quarterMs);
    if (quarter !== latest.quarter) {
      const utcMs = zone.toUtc(localMs);
      latest = { quarter, offsetMs: utcMs - localMs, hour: Math.floor(zone.toLocal(utcMs) / hourMs) };
    }
    return latest;
  };
}
