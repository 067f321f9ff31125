import { utcTitle } from "#app/_ui/text/format-time.ts";
import { datacenterOf } from "#app/_ui/text/snapshot-name.ts";
import type { SnapshotRow } from "#core/backup/snapshots/contract.ts";

/** `dc1, Thu 23 Jul 00:02:11`: the title of a snapshot's page. */
export function titleOf(
  row: Pick<SnapshotRow, "clusterName" | "datacenter" | "takenAt">,
  now: number,
): string {
  return `${datacenterOf(row)}, ${utcTitle(row.takenAt, now).replace(/ UTC$/, "")}`;
}
