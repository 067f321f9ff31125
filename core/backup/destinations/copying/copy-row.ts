import { createHash } from "node:crypto";
import type { SnapshotDetail } from "#core/backup/snapshots/contract.ts";

/** The ID of a copy with one of Snapkeep's names. SQL builds it, too. */
export const copyIdOf = (destinationId: string, snapshotId: string): string =>
  `${destinationId}/${snapshotId}`;

/** The ID of the row of any other file in a destination. */
export const fileIdOf = (destinationId: string, name: string): string =>
  `${destinationId}/${createHash("sha256").update(name).digest("hex").slice(0, 20)}`;

/** The row of a copy that has yet to be written or read. */
export function copyRow(destinationId: string, found: SnapshotDetail, objectName: string) {
  return {
    id: copyIdOf(destinationId, found.id),
    destinationId,
    snapshotId: found.id,
    clusterId: found.clusterId,
    clusterName: found.clusterName,
    datacenter: found.datacenter,
    takenAt: new Date(found.takenAt),
    objectName,
    bytes: BigInt(found.archiveBytes ?? 0),
    sha256: found.archiveSha256 ?? "",
    state: "waiting" as const,
    isStale: found.state === "stale",
    isScripted: found.source === "api",
  };
}
