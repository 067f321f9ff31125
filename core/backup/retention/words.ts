import { allOf } from "#core/kernel/words.ts";
import type { GuardName, RuleName } from "./names.ts";
import type { Reason } from "./plan.ts";

const guardWords: Record<Exclude<GuardName, "age">, string> = {
  pinned: "it is pinned",
  newest: "it is the latest good snapshot",
  proven: "it is the latest snapshot proven by a restore or drill",
  full: "it is the latest snapshot with the usual number of records",
  alone: "it is newer than the latest good snapshot",
  ahead: "its timestamp is in the future",
  damaged: "its archive is damaged or missing",
};

const ruleWords: Record<RuleName | "age", string> = {
  last: "one of the latest snapshots",
  hourly: "the snapshot of its hour",
  daily: "the snapshot of its day",
  weekly: "the snapshot of its week",
  monthly: "the snapshot of its month",
  yearly: "the snapshot of its year",
  age: "younger than the minimum age",
};

const isRule = (by: Reason["by"]): by is RuleName | "age" => !(by in guardWords);

/** Explains why a snapshot stays: `Kept until at least 7 Mar 2027 because it is the snapshot of its day.` */
export function whyWords(reasons: readonly Pick<Reason, "by" | "until">[]): string {
  if (reasons.length === 0) return "No retention rule keeps it. It will be deleted soon.";
  const guards = reasons.flatMap(({ by }) => (isRule(by) ? [] : [guardWords[by]]));
  if (guards.length > 0) return `Kept because ${guards[0]}.`;
  const why = `because it is ${allOf(reasons.flatMap(({ by }) => (isRule(by) ? [ruleWords[by]] : [])))}`;
  const latest = Math.max(...reasons.map(({ until }) => until ?? Number.NEGATIVE_INFINITY));
  if (!Number.isFinite(latest)) return `Kept ${why}.`;
  const day = new Date(latest).toLocaleDateString("en-GB", {
    day: "numeric",
    month: "short",
    year: "numeric",
    timeZone: "UTC",
  });
  return `Kept until at least ${day} ${why}.`;
}
