import { formatBytes, formatDuration } from "#app/_ui/text/format.ts";
import type { SnapshotRow } from "#core/backup/snapshots/contract.ts";

type Progress = NonNullable<SnapshotRow["progress"]>;

/** `141.0 MB of about 212.4 MB`. The size is exact for uploads and an estimate for snapshots. */
export function describeTransferredBytes(progress: Progress, exact: boolean): string {
  if (progress.bytesExpected === null) return formatBytes(progress.bytesDone);
  return `${formatBytes(progress.bytesDone)} of ${exact ? "" : "about "}${formatBytes(progress.bytesExpected)}`;
}

/** `about 2 s left`; empty while the speed or the size is unknown. */
export function describeTransferTimeLeft(
  progress: Pick<Progress, "bytesDone" | "bytesExpected" | "bytesPerSecond">,
): string {
  const { bytesDone, bytesExpected, bytesPerSecond } = progress;
  if (bytesExpected === null || bytesPerSecond === null || bytesPerSecond <= 0) return "";
  const leftMs = ((bytesExpected - bytesDone) / bytesPerSecond) * 1_000;
  if (leftMs <= 0) return "taking longer than estimated";
  return `about ${formatDuration(Math.max(1_000, Math.ceil(leftMs / 1_000) * 1_000))} left`;
}

/** Names the current step. An upload's data comes from the browser, not from Consul. */
export function describeSnapshotPhase(phase: Progress["phase"], isUpload: boolean): string {
  switch (phase) {
    case "waiting":
      return "Waiting for other snapshots";
    case "asking":
      return "Connecting to Consul";
    case "streaming":
      return isUpload ? "Receiving" : "Streaming";
    case "verifying":
      return "Verifying checksums";
    case "storing":
      return "Storing";
    case "done":
      return "Finishing";
    default:
      return phase satisfies never;
  }
}

/** The step a row is in, for a line in the list: `Streaming 141.0 MB of about 212.4 MB`. */
export function describeSnapshotProgress(progress: Progress, isUpload: boolean): string {
  const step = describeSnapshotPhase(progress.phase, isUpload);
  return progress.phase === "streaming" ? `${step} ${describeTransferredBytes(progress, isUpload)}` : step;
}
