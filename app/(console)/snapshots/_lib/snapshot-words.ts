import { formatAge, formatBytes, formatDuration } from "#app/_ui/text/format.ts";
import { datacenterOf, shortName } from "#app/_ui/text/snapshot-name.ts";
import type { Times } from "#app/_ui/text/times.ts";
import type { SnapshotRow } from "#core/backup/snapshots/contract.ts";

/** Describes the selection: two snapshots with the time between them, more with the count per datacenter. */
export function selectionWords(rows: readonly SnapshotRow[], times: Times): string {
  const [first, second] = [...rows].sort((a, b) => a.takenAt.localeCompare(b.takenAt));
  if (!first) return "";
  if (!second) return [shortName(first, times), sizeOf(first)].filter((part) => part !== "").join(", ");
  if (rows.length === 2) {
    const apart = Date.parse(second.takenAt) - Date.parse(first.takenAt);
    const distance =
      apart < 1_000 ? "taken within the same second" : `${formatAge(apart, { units: 2 })} apart`;
    return `${shortName(first, times)} and ${shortName(second, times)}, ${distance}`;
  }
  const counts = new Map<string, number>();
  for (const row of rows) counts.set(datacenterOf(row), (counts.get(datacenterOf(row)) ?? 0) + 1);
  const parts = [...counts].map(([datacenter, count]) => `${count} from ${datacenter}`);
  return `${parts.join(", ")}, ${formatBytes(totalBytes(rows))}`;
}

export function totalBytes(rows: readonly Pick<SnapshotRow, "archiveBytes">[]): number {
  return rows.reduce((sum, row) => sum + (row.archiveBytes ?? 0), 0);
}

const sizeOf = (row: SnapshotRow): string => (row.archiveBytes === null ? "" : formatBytes(row.archiveBytes));

type Progress = NonNullable<SnapshotRow["progress"]>;

/** `141.0 MB of about 212.4 MB`. The size is exact for uploads and an estimate for snapshots. */
export function bytesWords(progress: Progress, exact: boolean): string {
  if (progress.bytesExpected === null) return formatBytes(progress.bytesDone);
  return `${formatBytes(progress.bytesDone)} of ${exact ? "" : "about "}${formatBytes(progress.bytesExpected)}`;
}

/** `about 2 s left`; empty while the speed or the size is unknown. */
export function leftWords(
  progress: Pick<Progress, "bytesDone" | "bytesExpected" | "bytesPerSecond">,
): string {
  const { bytesDone, bytesExpected, bytesPerSecond } = progress;
  if (bytesExpected === null || bytesPerSecond === null || bytesPerSecond <= 0) return "";
  const leftMs = ((bytesExpected - bytesDone) / bytesPerSecond) * 1_000;
  if (leftMs <= 0) return "taking longer than estimated";
  return `about ${formatDuration(Math.max(1_000, Math.ceil(leftMs / 1_000) * 1_000))} left`;
}

/** Names the current step. An upload's data comes from the browser, not from Consul. */
export function stepWords(phase: Progress["phase"], isUpload: boolean): string {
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
export function phaseWords(progress: Progress, isUpload: boolean): string {
  const step = stepWords(progress.phase, isUpload);
  return progress.phase === "streaming" ? `${step} ${bytesWords(progress, isUpload)}` : step;
}

/** `2.4 s stale`, or that the server knew no leader when even that number is missing. */
export function contactWords(
  row: Pick<SnapshotRow, "lastContactMs" | "knownLeader" | "behindIndex">,
): string {
  if (row.behindIndex != null) return "Index behind";
  if (row.lastContactMs === null || row.lastContactMs === 0)
    return row.knownLeader === false ? "no known leader" : "—";
  // From a minute on the seconds would only make the badge wide.
  const words = row.lastContactMs < 60_000 ? formatDuration(row.lastContactMs) : formatAge(row.lastContactMs);
  return `${words} stale`;
}
