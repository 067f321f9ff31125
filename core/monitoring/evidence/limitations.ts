import { toUtcDayKey } from "#core/kernel/text/time-text.ts";
import { dayMs } from "#core/kernel/time/durations.ts";
import type { MissingHistory } from "./answers.ts";
import { evidenceKeptDays } from "./names.ts";
import type { ReportSpan } from "./slices.ts";

type RecordedPeriods = {
  installedAt: string | null;
  /** Since when entries and runs are in the database. `entry` null: none are archived. */
  entry: Date | null;
  run: Date | null;
  /** Datacenters that may not have existed at first, and users whose roles are assumed. */
  perhapsNew: readonly string[];
  assumed: readonly string[];
};

const getAlertsCutoff = (now: Date): Date => new Date(now.getTime() - evidenceKeptDays * dayMs);

/** Which history of a period the database no longer has. */
export function findMissingHistory(
  { entry, installedAt }: Pick<RecordedPeriods, "entry" | "installedAt">,
  { from, until }: ReportSpan,
  now: Date,
): MissingHistory {
  const alertsSince = getAlertsCutoff(now);
  return {
    all: from > now || (installedAt !== null && new Date(installedAt) >= until),
    entries: entry !== null && entry > from,
    alerts: alertsSince > from && alertsSince > new Date(installedAt ?? from),
  };
}

/** What a report can't know about its period. */
export function listReportLimitations(
  periods: RecordedPeriods,
  { from, until }: ReportSpan,
  now: Date,
): string[] {
  const { entry, run, perhapsNew, assumed } = periods;
  const installed = new Date(periods.installedAt ?? from);
  const missing = findMissingHistory(periods, { from, until }, now);
  return [
    toUtcDayKey(installed) > toUtcDayKey(from) && `Snapkeep was first used on ${toUtcDayKey(installed)}.`,
    entry !== null &&
      missing.entries &&
      `Audit entries from before ${toUtcDayKey(entry)} are archived. Changes, deletions and partial restores until then are not listed, and roles are shown as of that day.`,
    run === null && "No scheduled runs are recorded.",
    run !== null &&
      run > from &&
      `Scheduled runs are recorded since ${toUtcDayKey(run)}. Earlier snapshots may not be counted if they were deleted.`,
    missing.alerts &&
      `Alerts and states of safeguards that ended before ${toUtcDayKey(getAlertsCutoff(now))} are no longer recorded.`,
    until > now && "The period isn't over yet.",
    perhapsNew.length > 0 &&
      `Snapkeep doesn't record when a datacenter joined its cluster. These datacenters have no earlier good snapshot, so they may not have existed yet on their first days without a snapshot: ${perhapsNew.join(", ")}.`,
    assumed.length > 0 &&
      `Older versions of Snapkeep didn't record roles from identity provider groups. The report assumes that these users had their next known roles in the meantime, too: ${assumed.join(", ")}.`,
  ].filter((gap) => gap !== false);
}
