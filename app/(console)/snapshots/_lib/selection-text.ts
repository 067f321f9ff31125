import { formatAge, formatBytes } from "#app/_ui/text/format.ts";
import { formatShortSnapshotName, formatSnapshotDatacenter } from "#app/_ui/text/snapshot-name.ts";
import type { Times } from "#app/_ui/text/times.ts";
import type { SnapshotRow } from "#core/backup/snapshots/contract.ts";
import { sumBy } from "#core/kernel/collections/sum.ts";

/** Describes the selection: two snapshots with the time between them, more with the count per datacenter. */
export function describeSelectedSnapshots(rows: readonly SnapshotRow[], times: Times): string {
  const [first, second] = [...rows].sort((a, b) => a.takenAt.localeCompare(b.takenAt));
  if (!first) return "";
  if (!second)
    return [formatShortSnapshotName(first, times), formatArchiveSize(first)]
      .filter((part) => part !== "")
      .join(", ");
  if (rows.length === 2) {
    const apart = Date.parse(second.takenAt) - Date.parse(first.takenAt);
    const distance =
      apart < 1_000 ? "taken within the same second" : `${formatAge(apart, { units: 2 })} apart`;
    return `${formatShortSnapshotName(first, times)} and ${formatShortSnapshotName(second, times)}, ${distance}`;
  }
  const counts = new Map<string, number>();
  for (const row of rows)
    counts.set(formatSnapshotDatacenter(row), (counts.get(formatSnapshotDatacenter(row)) ?? 0) + 1);
  const parts = [...counts].map(([datacenter, count]) => `${count} from ${datacenter}`);
  return `${parts.join(", ")}, ${formatBytes(sumSelectionBytes(rows))}`;
}

export function sumSelectionBytes(rows: readonly Pick<SnapshotRow, "archiveBytes">[]): number {
  return sumBy(rows, (row) => row.archiveBytes ?? 0);
}

const formatArchiveSize = (row: SnapshotRow): string =>
  row.archiveBytes === null ? "" : formatBytes(row.archiveBytes);
