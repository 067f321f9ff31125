import { formatByteSize } from "#core/kernel/text/format-text.ts";
import { createPassedCheck, createPreflightWarning, type PreflightCheckResult } from "./check-result.ts";

type DiskSpaceQuestion = {
  /** In the archive store. null: unknown. */
  readonly freeBytes: number | null;
  /**
   * The size of the target's snapshot: that of the current comparison, otherwise the last stored one. null: unknown.
   */
  readonly liveBytes: number | null;
  readonly chosenBytes: number | null;
};

/** A run writes the safety snapshot and the new one for the comparison. */
const archivesWritten = 2;
/** An archive has an index, and the data may have grown since. */
const reserve = 1.2;
const reserveBytes = 16 * 1024 * 1024;

/**
 * Checks the disk space for a restore. If the disk is full at the safety snapshot, the restore stops and nothing is
 * sent. If it is full at the comparison, data was replaced and the result is unknown. The check runs after the copy of
 * the live state was written, so that it isn't counted twice. It assumes that everything is on one disk.
 */
export function checkRestoreDiskSpace({
  freeBytes,
  liveBytes,
  chosenBytes,
}: DiskSpaceQuestion): PreflightCheckResult {
  if (freeBytes === null || liveBytes === null || chosenBytes === null)
    return createPreflightWarning("room", "Unknown disk space for the safety snapshot", {
      reason: "unknown",
      detail:
        freeBytes === null
          ? "Could not read the free disk space."
          : `The size of the target's data is unknown. ${formatByteSize(freeBytes)} of disk space left.`,
      todo: "Check manually that the safety snapshot and the verification snapshot fit on the disk.",
      accept: "There is enough disk space for both snapshots",
    });
  const archiveBytes = Math.max(liveBytes, chosenBytes);
  const computeNeededBytes = (archives: number) => archives * archiveBytes * reserve + reserveBytes;
  const detail = `Archive sizes: target ${formatByteSize(liveBytes)}, selected snapshot ${formatByteSize(chosenBytes)}. The safety snapshot and the verification snapshot need up to ${formatByteSize(archiveBytes)} each, ${formatByteSize(computeNeededBytes(archivesWritten))} including a reserve. ${formatByteSize(freeBytes)} left.`;
  const todo = "Free up disk space, then run the checks again.";
  if (freeBytes < computeNeededBytes(1))
    return createPreflightWarning("room", "The safety snapshot may not fit on the disk", {
      reason: "tight",
      extent: archivesWritten,
      detail,
      todo,
      accept: "If the safety snapshot doesn't fit, the restore won't start",
    });
  if (freeBytes < computeNeededBytes(archivesWritten))
    return createPreflightWarning("room", "The verification snapshot may not fit on the disk", {
      reason: "tight",
      extent: 1,
      detail: `${detail} If the verification snapshot doesn't fit, the outcome of the restore stays unknown.`,
      todo,
      accept: "The outcome may stay unknown until there is enough disk space",
    });
  return createPassedCheck(
    "room",
    "Enough disk space for the safety and verification snapshots",
    `${formatByteSize(archiveBytes)} per snapshot, ${formatByteSize(freeBytes)} free on the Snapkeep host`,
  );
}
