// Lists and limits, without zod: the browser imports these.

/**
 * Each rule keeps the latest good snapshot of this many periods. `last` keeps the latest ones, whatever their times.
 */
export const ruleNames = ["last", "hourly", "daily", "weekly", "monthly", "yearly"] as const;
export type RuleName = (typeof ruleNames)[number];

/** The rules that keep something, shortest period first: `last 24`, `30 daily`. */
export const describeKeepRules = (rules: Record<RuleName, number>): string[] =>
  ruleNames
    .filter((name) => rules[name] > 0)
    .map((name) => (name === "last" ? `last ${rules.last}` : `${rules[name]} ${name}`));

/**
 * Why a snapshot stays besides the rules. `age`: it is below the minimum age. `newest`, `proven`: the latest verified
 * one of its datacenter, and the latest that a drill or a restore has proven. `full`: the latest one with the usual
 * number of records, also for some time after they were removed intentionally. `alone`: newer than every good one.
 * `ahead`: its time is in the future, so its age is unknown. `damaged`: a user should check it.
 * `source`: it was restored within a day, so more may be needed from it. `whole`: Consul may not load the later
 * ones, or they lack auth methods. `pipeline`: a folder's token took it within a day, and may still revert to it.
 */
export const guardNames = [
  "pinned",
  "age",
  "newest",
  "proven",
  "full",
  "alone",
  "ahead",
  "damaged",
  "source",
  "whole",
  "pipeline",
] as const;
export type GuardName = (typeof guardNames)[number];

export const ruleMax = 9_999;
export const leastDaysMax = 3_650;
/** Nothing is deleted for this time after a change, so that it can be reverted. */
export const graceMs = 3_600_000;

/** A snapshot stays for this time after it was restored. */
export const sourceKeptMs = 24 * 3_600_000;

/** A full disk never costs a folder's token a snapshot that is younger, because its deploy may still be running. */
export const pipelineLeastKeptMs = 2 * 3_600_000;

export const noRules = {
  last: 0,
  hourly: 0,
  daily: 0,
  weekly: 0,
  monthly: 0,
  yearly: 0,
  leastDays: 0,
  timeZone: "UTC",
};

/** The defaults of a new form. */
export const usualRules = {
  last: 24,
  hourly: 96,
  daily: 30,
  weekly: 12,
  monthly: 12,
  yearly: 0,
  leastDays: 1,
};
