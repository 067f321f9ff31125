import { formatBytes, formatNumber } from "#app/_ui/text/format.ts";
import { formatSnapshotDatacenter } from "#app/_ui/text/snapshot-name.ts";
import type { SnapshotRow } from "#core/backup/snapshots/contract.ts";
import { isArchiveMissing } from "#core/backup/snapshots/names.ts";

type End = { tone: "good" | "warn" | "bad"; title: string; message: string };

/** null while it is running, and if a user cancelled or deleted it. */
export function toFinishedSnapshotToast(row: SnapshotRow): End | null {
  const subject = row.datacenter === null ? "the uploaded archive" : formatSnapshotDatacenter(row);
  const facts = `${formatBytes(row.archiveBytes)}, index ${formatNumber(row.raftIndex)}`;
  switch (row.state) {
    case "verified":
      return { tone: "good", title: `Snapshot of ${subject} verified and stored.`, message: facts };
    case "stale":
      return { tone: "warn", title: `Snapshot of ${subject} stored and marked Stale.`, message: facts };
    case "failed":
      return {
        tone: "bad",
        title: `Snapshot of ${subject} failed. Nothing was stored.`,
        message: row.failureText ?? "",
      };
    case "corrupt":
      return {
        tone: "bad",
        title: isArchiveMissing(row)
          ? `Archive of ${subject} is missing.`
          : `Snapshot of ${subject} is corrupt.`,
        message: row.failureText ?? "",
      };
    case "taking":
    case "uploading":
    case "cancelled":
    case "deleting":
      return null;
    default:
      return row.state satisfies never;
  }
}
