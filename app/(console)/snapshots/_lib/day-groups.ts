import type { Times } from "#app/_ui/text/times.ts";
import type { SnapshotRow } from "#core/backup/snapshots/contract.ts";

type DayGroup = {
  /** The day in the page's zone, `2026-07-23`. */
  day: string;
  rows: SnapshotRow[];
  taken: number;
  stale: number;
  failed: number;
  /** The number of snapshots whose archive is damaged or missing now. */
  lost: number;
  running: number;
  /** Another page has rows of the same day, so the counts are for this page only. */
  cut: boolean;
};

/** Groups rows that are sorted by time. */
export function groupSnapshotsByDay(
  rows: readonly SnapshotRow[],
  edges: { hasPrevious: boolean; hasNext: boolean },
  times: Times,
): DayGroup[] {
  const groups: DayGroup[] = [];
  for (const row of rows) {
    const day = times.dayKey(row.takenAt);
    let group = groups.at(-1);
    if (group?.day !== day) {
      group = { day, rows: [], taken: 0, stale: 0, failed: 0, lost: 0, running: 0, cut: false };
      groups.push(group);
    }
    group.rows.push(row);
    addRowToDayCounts(group, row);
  }
  const first = groups[0];
  const last = groups.at(-1);
  if (first && edges.hasPrevious) first.cut = true;
  if (last && edges.hasNext) last.cut = true;
  return groups;
}

function addRowToDayCounts(group: DayGroup, row: SnapshotRow): void {
  switch (row.state) {
    case "verified":
      group.taken += 1;
      return;
    case "stale":
      group.taken += 1;
      group.stale += 1;
      return;
    case "corrupt":
      group.taken += 1;
      group.lost += 1;
      return;
    case "failed":
      group.failed += 1;
      return;
    case "taking":
    case "uploading":
      group.running += 1;
      return;
    case "cancelled":
    case "deleting":
      return;
    default:
      row.state satisfies never;
  }
}

/** "6 taken, 1 failed" or "50 taken, all good". */
export function describeDayGroup(group: DayGroup): string {
  const parts: string[] = [];
  if (group.taken > 0) parts.push(`${group.taken} taken`);
  if (group.running > 0) parts.push(`${group.running} in progress`);
  if (group.stale > 0) parts.push(`${group.stale} stale`);
  if (group.failed > 0) parts.push(`${group.failed} failed`);
  if (group.lost > 0) parts.push(`${group.lost} damaged or missing`);
  const areAllGood = group.taken > 1 && group.stale + group.failed + group.lost + group.running === 0;
  if (areAllGood) parts.push("all verified");
  const words = parts.length === 0 ? "none stored" : parts.join(", ");
  return group.cut ? `${words} (on this page)` : words;
}
