import { formatSnapshotDatacenter } from "#app/_ui/text/snapshot-name.ts";
import type { Times } from "#app/_ui/text/times.ts";
import type { SnapshotRow } from "#core/backup/snapshots/contract.ts";

/** `dc1, Thu 23 Jul 00:02:11 CEST`: the title of a snapshot's page. */
export function formatSnapshotTitle(
  row: Pick<SnapshotRow, "clusterName" | "datacenter" | "takenAt">,
  times: Times,
): string {
  return `${formatSnapshotDatacenter(row)}, ${times.title(row.takenAt)}`;
}
