import { isSnapshotRestorable } from "#app/_client/shared-data/snapshot-state.ts";
import type { SnapshotRow } from "#core/backup/snapshots/contract.ts";
import { isSameScope } from "#core/kernel/operations/scope.ts";

type Row = Pick<SnapshotRow, "id" | "state" | "takenAt" | "clusterId" | "datacenter">;

/** The reason why the snapshots can't be compared. null: they are exactly two good ones of one datacenter. */
export function explainNotComparable(rows: readonly Row[]): string | null {
  const [first, second] = rows;
  if (rows.length !== 2 || first === undefined || second === undefined) return "Select exactly two snapshots";
  if (!isSnapshotRestorable(first) || !isSnapshotRestorable(second))
    return "Only verified snapshots can be compared";
  const isSameDatacenter = isSameScope(first, second);
  return isSameDatacenter ? null : "The snapshots are from different datacenters";
}

/** Links to the comparison of two snapshots, the earlier one as A. */
export function buildSnapshotComparisonHref(rows: readonly Row[]): string {
  const [a, b] = [...rows].sort((row, other) => row.takenAt.localeCompare(other.takenAt));
  return `/comparisons?${new URLSearchParams({ a: a?.id ?? "", b: b?.id ?? "" })}`;
}
