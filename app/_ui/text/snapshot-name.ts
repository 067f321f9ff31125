import { datacenterLabel } from "#app/_client/datacenter-label.ts";
import type { SnapshotRow } from "#core/backup/snapshots/contract.ts";
import { isTakenForLoss, lossCheckLabel, type SnapshotSource } from "#core/backup/snapshots/names.ts";
import type { Times } from "./times.ts";

type Origin = Pick<SnapshotRow, "clusterName" | "datacenter"> & { clusterId?: string | null };
type Named = Origin & Pick<SnapshotRow, "takenAt">;

/** The datacenter, or a text for an upload of unknown origin. */
export function datacenterOf({ clusterId = null, clusterName, datacenter }: Origin): string {
  return datacenter === null ? "unknown datacenter" : datacenterLabel({ clusterId, clusterName, datacenter });
}

/** `dc1 00:02 CEST`, or `dc1 22 Jul 00:02 CEST` on another day, for lists. */
export function shortName(row: Named, times: Times): string {
  return `${datacenterOf(row)} ${times.short(row.takenAt)}`;
}

/** `dc1 00:02:11 CEST`, for buttons and sentences about one snapshot. */
export function exactName(row: Named, times: Times): string {
  return `${datacenterOf(row)} ${times.exact(row.takenAt)}`;
}

/** How a snapshot was created. */
export const sourceWords: Record<SnapshotSource, string> = {
  manual: "Manual",
  upload: "Upload",
  api: "API",
  schedule: "Schedule",
  safety: "Safety snapshot",
};

export function sourceOf(row: Pick<SnapshotRow, "source" | "byName" | "isFoundCopy">): string {
  if (row.isFoundCopy) return "Found copy";
  return isTakenForLoss(row) ? lossCheckLabel : sourceWords[row.source];
}
