import { formatNumber } from "#app/_ui/text/format.ts";
import { isSameValue } from "#app/_ui/values/value-pair.ts";
import type { ValueDifference } from "#core/inspect/comparisons/contract.ts";
import type { KeyEntry } from "#core/inspect/contents/contract.ts";
import type { Change } from "./rows.ts";

/** Computes the change of a key that is known only from a link. */
export function changeOf({ before, after }: ValueDifference): Change {
  if (before === null) return "added";
  if (after === null) return "removed";
  const isSameEntry =
    before.entry.flags === after.entry.flags && entryNotes(before.entry, after.entry).length === 0;
  return isSameEntry && isSameValue({ before, after }) ? "touched" : "changed";
}

const formWords = { json: "JSON", text: "text", binary: "binary" } as const;

/** JSON, text or binary; `text to JSON` where that changed. */
export function formOf({ before, after }: ValueDifference): string {
  const [from, to] = [before, after].map((side) =>
    side?.value.state === "open" ? formWords[side.value.form] : null,
  );
  if (from != null && to != null && from !== to) return `${from} to ${to}`;
  return to ?? from ?? "";
}

/** Differences in lock and session of a key that is on both sides. */
export function entryNotes(before: KeyEntry | null, after: KeyEntry | null): string[] {
  if (before === null || after === null) return only(after ?? before);
  const notes: string[] = [];
  if (before.session !== after.session) notes.push(sessionWords(before.session, after.session));
  if (before.lockIndex !== after.lockIndex)
    notes.push(
      `LockIndex changed from ${formatNumber(before.lockIndex)} to ${formatNumber(after.lockIndex)}.`,
    );
  return notes;
}

function sessionWords(before: string, after: string): string {
  if (before === "") return `Locked by session ${after} in B, unlocked in A.`;
  if (after === "") return `Unlocked in B, locked by session ${before} in A.`;
  return `Locked by different sessions: ${before} in A, ${after} in B.`;
}

/** Unusual flags, lock or session of a key that is on one side only. */
function only(entry: KeyEntry | null): string[] {
  if (entry === null) return [];
  const notes: string[] = [];
  if (entry.flags !== "0") notes.push(`Flags are ${entry.flags}.`);
  if (entry.session !== "") notes.push(`Locked by session ${entry.session}.`);
  return notes;
}
