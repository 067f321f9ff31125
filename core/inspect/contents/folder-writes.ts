// A folder's totals cost two blocks of an index, but don't show a write that keeps a value's length. Its keys' indexes do.
import {
  type ContentsIndex,
  isSameValueFingerprint,
  type KeyRange,
  noValueFingerprint,
} from "#core/engine/archive/contents-index/index.ts";

/** Up to this size, reading a folder's keys costs little more than its totals. */
export const smallFolderKeys = 500;
/** How many keys one search reads in larger folders. Pages repeat their requests. */
const scannedKeysMax = 4_000_000;

/** `indexes` changes with each write into some keys. `values` changes with their values and flags, if it is known. */
export type KeySums = { indexes: number; values: number };

/** @param countsLocks the holder of a lock writes it all the time, so a folder's sums leave locks out */
export async function sumKeys(
  { kv }: ContentsIndex,
  range: KeyRange,
  { countsLocks = false } = {},
): Promise<KeySums> {
  let indexes = 0;
  let values = 0;
  let areValuesKnown = true;
  for await (const { block, start, end } of kv.slices(range)) {
    const { modifyIndexes, locks } = block.marks();
    for (let at = start; at < end; at += 1) {
      if (locks[at] === 1 && !countsLocks) continue;
      const fingerprint = block.valueFingerprint(at);
      indexes = (indexes + (modifyIndexes[at] ?? 0)) % 2 ** 52;
      values = (values + fingerprint) % 2 ** 52;
      areValuesKnown &&= fingerprint !== noValueFingerprint;
    }
  }
  return { indexes, values: areValuesKnown ? values : noValueFingerprint };
}

/** A large folder in one snapshot. Equal `totals` show no change. `readSums` returns null if its index is gone. */
export type FolderState = { keys: number; totals: string; readSums: () => Promise<KeySums | null> };

/**
 * Halves each run of snapshots with equal totals until it has found the writes, the newest first. So it misses a write
 * that a full restore has reverted. It halves by the indexes, because values can change and then change back.
 * @param states oldest first.
 * @returns the positions of the snapshots that follow a change, and how many snapshots weren't checked.
 */
export async function findFolderWrites(states: readonly FolderState[], keysMax = scannedKeysMax) {
  const writes = { written: new Set<number>(), unchecked: 0 };
  const sums = new Map<number, KeySums | null>();
  let scanned = 0;
  async function readCachedSums(at: number): Promise<KeySums | null> {
    const state = states[at];
    if (state !== undefined && !sums.has(at) && scanned < keysMax) {
      scanned += state.keys;
      sums.set(at, await state.readSums());
    }
    return sums.get(at) ?? null;
  }
  async function bisectForWrites(from: number, to: number): Promise<void> {
    const later = await readCachedSums(to);
    const earlier = await readCachedSums(from);
    if (later === null || earlier === null) writes.unchecked += to - from;
    else if (later.indexes === earlier.indexes) return;
    else if (to - from === 1) {
      if (!isSameValueFingerprint(earlier.values, later.values)) writes.written.add(to);
    } else {
      const middle = Math.floor((from + to) / 2);
      await bisectForWrites(middle, to);
      await bisectForWrites(from, middle);
    }
  }
  for (let to = states.length - 1; to > 0;) {
    let from = to;
    while (states[from - 1]?.totals === states[to]?.totals) from -= 1;
    if (from < to && (states[to]?.keys ?? 0) > smallFolderKeys) await bisectForWrites(from, to);
    to = from - 1;
  }
  return writes;
}
