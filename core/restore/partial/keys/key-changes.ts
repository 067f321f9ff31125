import type { PlanValueReader } from "../plan-files/files.ts";
import { needsWrite, type PlanItem, type StoredPlanValue } from "../plan-files/plan-item.ts";
import type { ItemResult } from "../plan-files/results.ts";
import type { KeyState, LiveKvEntry } from "./kv-json.ts";
import type { LiveKeyResult } from "./read-keys.ts";

/** A check-and-set: if the key still has this `index` (0: doesn't exist), it becomes `to` (null: deleted). */
export type KeyChange = { n: number; key: Buffer; index: number; to: KeyState | null };

/**
 * The state of a key after a lost response. `done`: the change was written. `untouched`: the key is unchanged. `moved`:
 * someone else has written it.
 */
export type SettledKeyState =
  /** `index` 0: the value is there, but its writer is unknown. */
  { kind: "done"; index: number } | { kind: "untouched" | "moved" | "hidden" };

const decodeItemKey = (item: PlanItem): Buffer => Buffer.from(item.id, "base64url");

async function readKeyState(values: PlanValueReader, stored: StoredPlanValue): Promise<KeyState> {
  return { value: await values.read(stored.at), flags: stored.flags };
}

/** Returns null if the item needs no change. */
export async function toApplyChange(item: PlanItem, values: PlanValueReader): Promise<KeyChange | null> {
  if (!needsWrite(item)) return null;
  const to = item.want === null ? null : await readKeyState(values, item.want);
  return { n: item.n, key: decodeItemKey(item), index: item.index, to };
}

/** Restores the previous state if the key still has our write. */
export async function toUndoChange(
  item: PlanItem,
  applied: ItemResult,
  values: PlanValueReader,
): Promise<KeyChange> {
  const to = item.before === null ? null : await readKeyState(values, item.before);
  return { n: item.n, key: decodeItemKey(item), index: applied.index, to };
}

export function inferKeyChangeResult(change: KeyChange, liveKey: LiveKeyResult): SettledKeyState {
  if (liveKey === "hidden" || liveKey === "refused") return { kind: "hidden" };
  if (liveKey === "absent") {
    if (change.to === null) return { kind: "done", index: 0 };
    return { kind: change.index === 0 ? "untouched" : "moved" };
  }
  if (liveKey.index === change.index) return { kind: "untouched" };
  return change.to !== null && isSame(liveKey, change.to)
    ? { kind: "done", index: liveKey.index }
    : { kind: "moved" };
}

/**
 * Finds the results of a transaction after a lost response. Consul gives all writes of a transaction the same index. If
 * at least two keys, and all readable ones, have the wanted values with the same index, the write was ours. Otherwise,
 * equal values may be from someone else and must not be undone, so their index stays unknown.
 */
export function inferTransactionResults(
  changes: readonly KeyChange[],
  liveKeys: readonly LiveKeyResult[],
): SettledKeyState[] {
  const results = changes.map((change, at) => inferKeyChangeResult(change, liveKeys[at] ?? "hidden"));
  const readable = results.filter((result, at) => result.kind !== "hidden" && changes[at]?.to !== null);
  const indexes = new Set(readable.map((result) => (result.kind === "done" ? result.index : null)));
  const isOurs = readable.length > 1 && indexes.size === 1;
  return results.map((result) => (result.kind === "done" && !isOurs ? { kind: "done", index: 0 } : result));
}

function isSame(liveKey: LiveKvEntry, wanted: KeyState): boolean {
  return liveKey.flags === wanted.flags && liveKey.value.equals(wanted.value);
}
