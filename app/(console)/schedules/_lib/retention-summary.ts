import type { Retention } from "#core/backup/retention/contract.ts";
import { describeKeepRules, type RuleName } from "#core/backup/retention/names.ts";
import { formatCountWithNoun } from "#core/kernel/text/format-text.ts";

type Summary = {
  /** The rule with the longest period: `Keeps 12 monthly`. */
  longestRule: string;
  /** `+5 rules`, or null if there are no others. */
  otherRules: string | null;
  allRules: string;
};

/** Retention rules in one short line, and in full. */
export function summarizeRetention(rules: Pick<Retention, RuleName | "leastDays">): Summary {
  const byAge = rules.leastDays > 0 ? [`all for ${formatCountWithNoun(rules.leastDays, "day")}`] : [];
  const parts = [...byAge, ...describeKeepRules(rules)];
  return {
    longestRule: `Keeps ${parts.at(-1) ?? "the latest"}`,
    otherRules: parts.length > 1 ? `+${formatCountWithNoun(parts.length - 1, "rule")}` : null,
    allRules: `Keeps ${parts.join(", ") || "the latest"}`,
  };
}
