import { hash } from "node:crypto";
import type { SnapshotDetail } from "#core/backup/snapshots/contract.ts";
import { isTakenAfterRestore } from "#core/backup/snapshots/names.ts";

/** The ID of a copy with one of Snapkeep's names. SQL builds it, too. */
export const toCopyId = (destinationId: string, snapshotId: string): string =>
  `${destinationId}/${snapshotId}`;

/** The ID of the row of any other file in a destination. */
export const toFoundFileId = (destinationId: string, name: string): string =>
  `${destinationId}/${hash("sha256", name).slice(0, 20)}`;

/** The row of a copy that has yet to be written or read. */
export function toWaitingCopyRow(destinationId: string, snapshot: SnapshotDetail, objectName: string) {
  return {
    id: toCopyId(destinationId, snapshot.id),
    destinationId,
    snapshotId: snapshot.id,
    clusterId: snapshot.clusterId,
    clusterName: snapshot.clusterName,
    datacenter: snapshot.datacenter,
    takenAt: new Date(snapshot.takenAt),
    objectName,
    bytes: BigInt(snapshot.archiveBytes ?? 0),
    sha256: snapshot.archiveSha256 ?? "",
    state: "waiting" as const,
    isStale: snapshot.state === "stale",
    isScripted: snapshot.source === "api",
    isAfterRestore: isTakenAfterRestore(snapshot),
  };
}
