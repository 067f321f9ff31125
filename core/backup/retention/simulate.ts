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

/** Simulates what the rules keep after a year of a schedule without failures. Both use the schedule's time zone. */
export function simulateRetentionYear(
  table: CronSchedule,
  rules: Omit<RetentionRules, "timeZone">,
  now: number,
): SimulatedYear {
  const { runs, leftOut, times } = listPastYearRuns(now, table, rules);
  const candidates = times.map(
    (takenAt): RetentionCandidate => ({
      id: String(takenAt),
      state: "verified",
      takenAt,
      receivedAt: takenAt,
      pinned: false,
      isProven: false,
    }),
  );
  const reasons = planRetention(candidates, { ...rules, timeZone: table.timeZone }, now);
  const keptSnapshots = candidates
    .map(({ id, takenAt }) => {
      const keepReasons = reasons.get(id) ?? [];
      const by = ruleNames.filter((rule) => keepReasons.some((reason) => reason.by === rule));
      return keepReasons.length === 0 ? null : { at: new Date(takenAt).toISOString(), by };
    })
    .filter((snapshot) => snapshot !== null);
  return { runs, keptRuns: keptSnapshots.length + leftOut, kept: keptSnapshots };
}

/**
 * The runs of a year that can matter to the rules, newest first: the last ones, the latest of each hour while hourly
 * rules apply, and before that the latest of each day. For a run each minute, that is one in a thousand. `leftOut`: how
 * many of the others stay because of the minimum age.
 */
function listPastYearRuns(
  now: number,
  table: CronSchedule,
  { last, hourly, leastDays }: Omit<RetentionRules, "timeZone">,
) {
  const zone = createTimeZoneConverter(table.timeZone);
  const localNowMs = zone.toLocal(now);
  const { dates, minutes } = listRunsOfPastYear(table, Math.floor(localNowMs / dayMs) * dayMs);
  const latestFirst = minutes.toReversed();
  const minimumAgeStartMs = localNowMs - leastDays * dayMs;
  const times: number[] = [];
  let runs = 0;
  let hours = 0;
  let leftOut = 0;
  let quarter = Number.NaN;
  let hour = Number.NaN;
  let offsetMs = 0;
  for (const date of dates.reverse()) {
    const isFar = runs >= last && hours >= hourly && date < localNowMs - 2 * dayMs;
    const isWhole =
      date > localNowMs - 364 * dayMs && (date > minimumAgeStartMs || date + dayMs <= minimumAgeStartMs);
    if (isFar && isWhole) {
      const localMs = date + (latestFirst[0] ?? 0) * minuteMs;
      times.push(zone.toUtc(localMs));
      if (date > minimumAgeStartMs) leftOut += minutes.length - 1;
      runs += minutes.length;
      continue;
    }
    for (const minute of latestFirst) {
      const localMs = date + minute * minuteMs;
      if (localMs > localNowMs || localMs <= localNowMs - 365 * dayMs) continue;
      const hourBefore = hour;
      const runQuarter = Math.floor(localMs / quarterMs);
      // In every time zone, an hour starts at a quarter hour, and calculating the offset is slow.
      if (runQuarter !== quarter) {
        offsetMs = zone.toUtc(localMs) - localMs;
        hour = Math.floor(zone.toLocal(localMs + offsetMs) / hourMs);
        quarter = runQuarter;
      }
      if (runs < last || hour !== hourBefore) times.push(localMs + offsetMs);
      else if (localMs > minimumAgeStartMs) leftOut += 1;
      if (hour !== hourBefore) hours += 1;
      runs += 1;
    }
  }
  return { runs, leftOut, times };
}
