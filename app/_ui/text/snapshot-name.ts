import { formatDatacenterLabel } from "#app/_client/shared-data/datacenter-label.ts";
import type { SnapshotRow } from "#core/backup/snapshots/contract.ts";
import {
  isTakenAfterRestore,
  isTakenByLossCheck,
  lossCheckLabel,
  type SnapshotSource,
} from "#core/backup/snapshots/names.ts";
import type { Times } from "./times.ts";

type Origin = Pick<SnapshotRow, "clusterName" | "datacenter"> & { clusterId?: string | null };
type Named = Origin & Pick<SnapshotRow, "takenAt">;

/** The datacenter, or a text for an upload of unknown origin. */
export function formatSnapshotDatacenter({ clusterId = null, clusterName, datacenter }: Origin): string {
  return datacenter === null
    ? "unknown datacenter"
    : formatDatacenterLabel({ clusterId, clusterName, datacenter });
}

/** `dc1 00:02 CEST`, or `dc1 22 Jul 00:02 CEST` on another day, for lists. */
export function formatShortSnapshotName(row: Named, times: Times): string {
  return `${formatSnapshotDatacenter(row)} ${times.short(row.takenAt)}`;
}

/** `dc1 00:02:11 CEST`, for buttons and sentences about one snapshot. */
export function formatExactSnapshotName(row: Named, times: Times): string {
  return `${formatSnapshotDatacenter(row)} ${times.exact(row.takenAt)}`;
}

/** How a snapshot was created. */
export const snapshotSourceLabels: Record<SnapshotSource, string> = {
  manual: "Manual",
  upload: "Upload",
  api: "API",
  schedule: "Schedule",
  safety: "Safety snapshot",
};

export function describeSnapshotSource(row: Pick<SnapshotRow, "source" | "byName" | "isFoundCopy">): string {
  if (row.isFoundCopy) return "Found copy";
  if (isTakenAfterRestore(row)) return "After a restore";
  return isTakenByLossCheck(row) ? lossCheckLabel : snapshotSourceLabels[row.source];
}
