import type { RuleName } from "#core/backup/retention/names.ts";

export const retentionRuleLabels = {
  last: "Last",
  hourly: "Hourly",
  daily: "Daily",
  weekly: "Weekly",
  monthly: "Monthly",
  yearly: "Yearly",
} as const satisfies Record<RuleName, string>;
