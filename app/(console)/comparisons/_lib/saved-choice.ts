// What a tab remembers of a selection, for a reload and for the next comparison.
// It has numbers, IDs and hashes, but no names of keys or folders.
import { isRecord } from "#core/kernel/collections/is-record.ts";

/**
 * Why rows are no longer selected. `changed`: the next comparison doesn't list them as they were. `unknown`: they couldn't
 * be looked up in the earlier one. `target`: they were selected for another datacenter. `uncompared`: the target isn't the
 * datacenter that was compared.
 */
const dropReasons = ["changed", "unknown", "target", "uncompared"] as const;
export type DroppedRows = { count: number; reason: (typeof dropReasons)[number] };

export type SavedChoice = {
  comparisonId: string;
  /** The hash of the list. In any other list, the same IDs stand for other rows. */
  listHash: number;
  itemBitmap: string;
  /** The hash of the datacenter that the rows were selected for. null: none was chosen. */
  targetHash: number | null;
  dropped: DroppedRows | null;
};

/** FNV-1a. A page without HTTPS has no `crypto.subtle`. */
export function hashValues(...values: unknown[]): number {
  const text = JSON.stringify(values);
  let hash = 0x811c9dc5;
  for (let at = 0; at < text.length; at += 1) hash = Math.imul(hash ^ text.charCodeAt(at), 0x01000193);
  return hash >>> 0;
}

function parseDroppedRows(stored: unknown): DroppedRows | null {
  if (!isRecord(stored) || typeof stored.count !== "number") return null;
  const reason = dropReasons.find((dropReason) => dropReason === stored.reason);
  return reason === undefined ? null : { count: stored.count, reason };
}

/** null if nothing was saved, or something else. */
export function parseSavedChoice(stored: unknown): SavedChoice | null {
  if (!isRecord(stored)) return null;
  const { comparisonId, listHash, itemBitmap } = stored;
  if (typeof comparisonId !== "string" || typeof listHash !== "number" || typeof itemBitmap !== "string")
    return null;
  if (!/^[\w-]*$/.test(itemBitmap) || itemBitmap.length % 4 === 1) return null;
  const targetHash = typeof stored.targetHash === "number" ? stored.targetHash : null;
  return { comparisonId, listHash, itemBitmap, targetHash, dropped: parseDroppedRows(stored.dropped) };
}
