import { formatBytes, formatNumber } from "#app/_ui/text/format.ts";
import { describeCronRepeat } from "#app/_ui/timetable/repeats.ts";
import type { RetentionEffect } from "#core/backup/retention/contract.ts";
import { toFieldLabel } from "#core/kernel/operations/field-edits.ts";
import { formatCountWithNoun } from "#core/kernel/text/format-text.ts";

/** The fields that their forms call something else than the audit log does. */
const settingNames: Readonly<Record<string, string>> = {
  adopts: "import snapshots found here",
  cron: "schedule",
  giveUpDays: "remove local archives after days",
  last: "last",
  leastSeverity: "severity",
  liveCheck: "check for deletions between snapshots",
  only: "only these alerts",
  outliveDays: "keep copies of deleted snapshots for days",
};

/** `retention.leastDays` is "Retention: minimum age in days". */
export function formatSettingName(field: string): string {
  const name = field
    .split(".")
    .map((part) => settingNames[part] ?? toFieldLabel(part))
    .filter((label) => label !== "")
    .join(": ");
  return `${name.charAt(0).toUpperCase()}${name.slice(1)}`;
}

/** @param words a cron expression in words. */
export function formatSettingValue(field: string, value: string | null, words?: string | null): string {
  if (value === null) return "not set";
  if (field === "restoreApproval") return value === "none" ? "not required" : "required";
  if (field.endsWith("cron")) return describeCronRepeat(value, words ?? value);
  return value === "true" ? "on" : value === "false" ? "off" : value;
}

export function describeRequestedDeletions(
  { deleted, freedBytes, kept, held, expiring = 0 }: RetentionEffect & { expiring?: number },
  words: readonly [one: string, several: string],
): string {
  const total = formatCountWithNoun(deleted + kept, ...words);
  return [
    deleted === 0
      ? `This would delete none of ${total} now.`
      : `This would delete ${formatNumber(deleted)} of ${total} (${formatBytes(freedBytes)}).`,
    expiring > 0 && `${formatNumber(expiring)} would expire within a day.`,
    held > 0 && `${formatNumber(held)} would be deleted after a hold ends.`,
  ]
    .filter(Boolean)
    .join(" ");
}
