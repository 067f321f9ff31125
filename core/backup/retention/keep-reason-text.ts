import { formatAndList } from "#core/kernel/text/format-text.ts";
import type { GuardName, RuleName } from "./names.ts";
import type { KeepReason } from "./plan.ts";

const guardTexts: Record<Exclude<GuardName, "age">, string> = {
  pinned: "it is pinned",
  newest: "it is the latest good snapshot",
  proven: "it is the latest snapshot proven by a restore or drill",
  full: "it is the latest snapshot with a normal record count",
  alone: "it is newer than the latest good snapshot",
  ahead: "its timestamp is in the future",
  damaged: "its archive is damaged or missing",
  whole: "the later snapshots lack auth methods, or Consul may not load them",
  source: "it was restored within the last day",
  pipeline: "a folder's token took it within the last day",
};

const ruleLabels: Record<RuleName | "age", string> = {
  last: "the “Last” rule",
  hourly: "the hourly rule",
  daily: "the daily rule",
  weekly: "the weekly rule",
  monthly: "the monthly rule",
  yearly: "the yearly rule",
  age: "the minimum age",
};

const isRule = (by: KeepReason["by"]): by is RuleName | "age" => !(by in guardTexts);

/** Explains why a snapshot stays: `Kept until at least 7 Mar 2027 because of the daily rule.` */
export function explainWhyKept(reasons: readonly Pick<KeepReason, "by" | "until">[]): string {
  if (reasons.length === 0) return "No retention rule keeps it. It will be deleted soon.";
  const guards = reasons
    .map(({ by }) => by)
    .filter((by) => !isRule(by))
    .map((by) => guardTexts[by]);
  if (guards.length > 0) return `Kept because ${guards[0]}.`;
  const rules = reasons.map(({ by }) => by).filter(isRule);
  const why = `because of ${formatAndList(rules.map((by) => ruleLabels[by]))}`;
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
