import { formatUtcTimestamp } from "#core/kernel/text/time-text.ts";
import { minuteMs } from "#core/kernel/time/durations.ts";
import type { AlertFinding, ConditionContext } from "./condition.ts";
import { createLinkAction, destinationsLinkAction } from "./condition-text.ts";
import { findNoDatabaseBackupNotice } from "./exposure-alerts.ts";

/** A backup is due every ten minutes. */
const backupPatienceMs = 60 * minuteMs;

/** Finds late backups of Snapkeep's database, and an instance key that only this host has. */
export async function findBackupProblems({ sources, nowMs }: ConditionContext): Promise<AlertFinding[]> {
  const backups = await sources.backups();
  const findings = backups
    .map(({ id, name, lastAt, ageMs, fault }): AlertFinding | null => {
      const key = `backup/${id}`;
      const lateMs = fault === null ? ageMs : nowMs - Date.parse(lastAt ?? "1970");
      if (lateMs === null) return { key, content: "as before" };
      if (lateMs <= backupPatienceMs) return null;
      const since = lastAt === null ? "" : ` since ${formatUtcTimestamp(lastAt)}`;
      const title = `Snapkeep's database could not be backed up to ${name}${since}.`;
      const detail =
        fault ??
        "A backup is still running, or hasn't started. After Snapkeep's database is restored, backups resume after 15 minutes.";
      return { key, content: { severity: "warning", title, detail, action: destinationsLinkAction } };
    })
    .filter((finding) => finding !== null);
  if (backups.length === 0) return findNoDatabaseBackupNotice(sources);
  if (backups.some(({ needs }) => needs !== "key")) return findings;
  const content = {
    severity: "notice",
    title: "If the Snapkeep host is lost, the stored Consul tokens can't be recovered.",
    detail:
      "Their encryption key exists only on that host. To back up the key, turn on encryption for a destination and keep its recovery kit.",
    action: createLinkAction("Encrypt…", "/destinations"),
    isDeferrable: true,
  } as const;
  return [...findings, { key: "key", content }];
}
