import { isTakenAfterRestore, isTakenByLossCheck } from "#core/backup/snapshots/names.ts";
import { parseRestoreNote } from "#core/kernel/text/restore-note.ts";
import type { SnapshotOrigin } from "#core/monitoring/datacenters/contract.ts";

/** `scheduled`, `taken by ada` */
export function describeSnapshotSource(origin: SnapshotOrigin): string {
  if (origin.isFoundCopy) return "from a copy, may be stale";
  if (origin.source === "safety") return "safety snapshot";
  if (isTakenAfterRestore(origin)) return "after a restore";
  if (origin.source === "schedule") return isTakenByLossCheck(origin) ? "loss detection" : "scheduled";
  return `${origin.source === "upload" ? "uploaded" : "taken"} by ${origin.byName}`;
}

/** `“deploy 414”, pinned`, or an empty text. A restore has a row of its own, with its time and link. */
export function describeSnapshotRemark({ note, pinned }: SnapshotOrigin): string {
  const restore = parseRestoreNote(note);
  const noteText = restore === null ? note && `“${note}”` : `${restore.when} the restore`;
  return [noteText, pinned && "pinned"].filter(Boolean).join(", ");
}

/** Both as a sentence without a full stop. */
export const describeSnapshotOrigin = (origin: SnapshotOrigin): string =>
  [describeSnapshotRemark(origin), describeSnapshotSource(origin)]
    .filter(Boolean)
    .join(", ")
    .replace(/^./, (first) => first.toUpperCase());
