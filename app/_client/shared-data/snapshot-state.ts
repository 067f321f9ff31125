import type { SnapshotRow, SnapshotState } from "#core/backup/snapshots/contract.ts";
import { isArchiveMissing, lastContactQuietMs, statesWithArchive } from "#core/backup/snapshots/names.ts";

/** The row changes soon, so the page polls every second. */
export function isSnapshotInProgress(row: { state: SnapshotState }): boolean {
  return row.state === "taking" || row.state === "uploading" || row.state === "deleting";
}

/** There is an archive, or should be one. */
export function isArchiveExpected(row: { state: SnapshotState }): boolean {
  return statesWithArchive.includes(row.state);
}

type Archived = Pick<SnapshotRow, "state" | "failureCode">;

/** Why there is no archive to open; null if there is one. */
export function explainNoArchive(row: Archived): string | null {
  if (isSnapshotInProgress(row)) return "Still in progress";
  if (isArchiveMissing(row)) return "The archive is missing";
  return isArchiveExpected(row) ? null : "No archive stored";
}

/** Why the archive can't be restored; null if it can. */
export function explainNotRestorable(row: Archived): string | null {
  return explainNoArchive(row) ?? (isSnapshotRestorable(row) ? null : "The archive is damaged");
}

/** A corrupt archive can be downloaded but never restored. */
export function isSnapshotRestorable(row: { state: SnapshotState }): boolean {
  return row.state === "verified" || row.state === "stale";
}

/**
 * Whether to highlight the last contact: above the limit, or if the server knows no leader or has a lower index than
 * the previous good snapshot. In those cases the value doesn't say how far behind the server is.
 */
export function shouldHighlightStaleness(
  row: Pick<SnapshotRow, "lastContactMs" | "knownLeader" | "behindIndex">,
): boolean {
  if (row.behindIndex != null) return true;
  return row.knownLeader === false || (row.lastContactMs !== null && row.lastContactMs > lastContactQuietMs);
}

/** Progress from 0 to 1; null if the size is unknown. */
export function computeProgressFraction(progress: {
  bytesDone: number;
  bytesExpected: number | null;
}): number | null {
  if (progress.bytesExpected === null || progress.bytesExpected <= 0) return null;
  // If the estimate was too small, don't show 100 % while data still arrives.
  return Math.min(0.99, progress.bytesDone / progress.bytesExpected);
}
