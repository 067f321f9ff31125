import { isRestoreMonitored } from "#app/_client/shared-data/restore-state.ts";
import { describeForeignSource } from "#app/_ui/restores/foreign-source.ts";
import { formatTimeLeft } from "#app/_ui/restores/job-text.ts";
import { rolledBackBadge, toRestoreBadge } from "#app/_ui/restores/restore-text.ts";
import { formatDuration } from "#app/_ui/text/format.ts";
import type { Times } from "#app/_ui/text/times.ts";
import type { RestoreRow } from "#core/restore/full/contract.ts";
import { describeFullRestore } from "#core/restore/full/sentence.ts";
import type { RestoreLine } from "./restore-line.ts";

export function toFullRestoreLine(row: RestoreRow, times: Times, nowMs: number): RestoreLine {
  const { startedAt, durationMs, snapshotTakenAt, approvedByName } = row;
  const state = chooseBadge(row);
  const approval = approvedByName === null ? "" : `Approved by ${approvedByName}`;
  const timeLeft = formatTimeLeft(row.watchUntil, nowMs);
  const monitoring = isRestoreMonitored(row) ? `Monitoring${timeLeft && `, ${timeLeft}`}` : "";
  const isSaidByVerb = !row.isRolledBack && ["waiting", "running", "succeeded"].includes(row.state);
  return {
    href: `/restores/${row.id}`,
    at: startedAt,
    state,
    byName: row.byName,
    action: describeAction(row, times),
    path: "",
    ending: "",
    isFull: true,
    reason: row.reason,
    stateText: isSaidByVerb ? monitoring || approval : state.word,
    details: [
      snapshotTakenAt === null ? "" : `Snapshot: ${times.title(snapshotTakenAt)}`,
      approval,
      monitoring,
      durationMs === null ? "" : `Took ${formatDuration(durationMs)}`,
    ],
  };
}

function chooseBadge({ isRolledBack, state, requestState }: RestoreRow): RestoreLine["state"] {
  if (isRolledBack) return rolledBackBadge;
  const badge = toRestoreBadge(state);
  if (requestState === "withdrawn") return { ...badge, word: "Withdrawn" };
  return requestState === "outdated" ? { ...badge, word: "Outdated" } : badge;
}

function describeAction(row: RestoreRow, times: Times): string {
  const { snapshotTakenAt: takenAt, startedAt } = row;
  // The day's heading has the date and the zone.
  const date =
    takenAt === null || times.dayKey(takenAt) === times.dayKey(startedAt) ? "" : `${times.date(takenAt)} `;
  const time = takenAt === null ? "" : `${date}${times.minute(takenAt)}`;
  return describeFullRestore(row, time, describeForeignSource(row.origin));
}
