import { formatAge, formatDuration } from "#app/_ui/text/format.ts";
import type { SnapshotRow } from "#core/backup/snapshots/contract.ts";

/** `2.4 s stale`, or that the server knew no leader when even that number is missing. */
export function formatStalenessBadge(
  row: Pick<SnapshotRow, "lastContactMs" | "knownLeader" | "behindIndex">,
): string {
  if (row.behindIndex != null) return "Index behind";
  if (row.lastContactMs === null || row.lastContactMs === 0)
    return row.knownLeader === false ? "no known leader" : "—";
  // Leaves out the seconds from one minute on, to keep the badge narrow.
  const words = row.lastContactMs < 60_000 ? formatDuration(row.lastContactMs) : formatAge(row.lastContactMs);
  return `${words} stale`;
}
