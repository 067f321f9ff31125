import { formatCountWithNoun } from "#core/kernel/text/format-text.ts";
import { createTimeZoneConverter } from "#core/kernel/time/time-zone.ts";
import { ruleNames } from "./names.ts";
import { type PeriodicRule, type RetentionCandidate, type RetentionRules, toPeriodNumber } from "./plan.ts";

const units: Record<PeriodicRule, string> = {
  hourly: "hour",
  daily: "day",
  weekly: "week",
  monthly: "month",
  yearly: "year",
};

/**
 * Explains why no rule keeps a snapshot: `Not among the latest 48 hourly snapshots, and another one is kept for that day`.
 * @param goodTimes the times of past and future good snapshots of its datacenter.
 */
export function explainRetentionDeletion(
  { takenAt, state }: Pick<RetentionCandidate, "takenAt" | "state">,
  rules: RetentionRules,
  goodTimes: readonly number[],
): string {
  const zone = createTimeZoneConverter(rules.timeZone);
  const next = Math.min(...goodTimes.filter((time) => time > takenAt));
  // Any good snapshot of the same period replaces a stale one.
  const before = state === "stale" ? Math.max(...goodTimes.filter((time) => time < takenAt)) : Number.NaN;
  const neighborTimes = [next, before].filter(Number.isFinite);
  const isAloneInPeriod = (rule: PeriodicRule): boolean =>
    neighborTimes.every((time) => toPeriodNumber(rule, time, zone) !== toPeriodNumber(rule, takenAt, zone));
  const activeRules = ruleNames.filter((rule): rule is PeriodicRule => rule !== "last" && rules[rule] > 0);
  const countingRule = activeRules.findLast(isAloneInPeriod);
  const replacingRule = activeRules.find((rule) => !isAloneInPeriod(rule));
  const latest =
    countingRule !== undefined
      ? `the latest ${formatCountedNoun(rules[countingRule], `${countingRule} snapshot`)}`
      : rules.last > 0
        ? `the latest ${formatCountedNoun(rules.last, "snapshot")}`
        : null;
  if (replacingRule !== undefined) {
    const other = latest === null ? "Another snapshot" : `Not among ${latest}, and another one`;
    return `${other} is kept for that ${units[replacingRule]}`;
  }
  return latest === null
    ? `Retention keeps snapshots for ${formatCountWithNoun(rules.leastDays, "day")}`
    : `Retention keeps only ${latest}`;
}

/** `48 hourly snapshots`, or `hourly snapshot` for a single one. */
const formatCountedNoun = (count: number, noun: string): string => (count === 1 ? noun : `${count} ${noun}s`);
