// A folder's totals cost two blocks of an index, but don't show a write that keeps a value's length. Its keys' indexes do.
import { type ContentsIndex, toPrefixRange } from "#core/engine/archive/contents-index/index.ts";

/** Up to this size, reading a folder's keys costs little more than its totals. */
export const smallFolderKeys = 500;
/** How many keys one search reads in larger folders. Pages repeat their requests. */
const scannedKeysMax = 4_000_000;

/** A number that changes with each write into a folder. The holder of a lock writes it all the time, so locks don't count. */
export async function sumModifyIndexes({ kv }: ContentsIndex, folder: string): Promise<number> {
  let sum = 0;
  for await (const { block, start, end } of kv.slices(toPrefixRange(Buffer.from(folder)))) {
    const { modifyIndexes, locks } = block.marks();
    for (let at = start; at < end; at += 1)
      if (locks[at] !== 1) sum = (sum + (modifyIndexes[at] ?? 0)) % 2 ** 52;
  }
  return sum;
}

/** A large folder in one snapshot. Equal `totals` show no change. `readSum` returns null if its index is gone. */
export type FolderState = { keys: number; totals: string; readSum: () => Promise<number | null> };

/**
 * Halves each run of snapshots with equal totals until it has found the writes, the newest first. So it misses a write
 * that a full restore has reverted.
 * @param states oldest first.
 * @returns the positions of the snapshots that follow a write, and how many snapshots weren't checked.
 */
export async function findFolderWrites(states: readonly FolderState[], keysMax = scannedKeysMax) {
  const writes = { written: new Set<number>(), unchecked: 0 };
  const sums = new Map<number, number | null>();
  let scanned = 0;
  async function readCachedSum(at: number): Promise<number | null> {
    const state = states[at];
    if (state !== undefined && !sums.has(at) && scanned < keysMax) {
      scanned += state.keys;
      sums.set(at, await state.readSum());
    }
    return sums.get(at) ?? null;
  }
  async function bisectForWrites(from: number, to: number): Promise<void> {
    const later = await readCachedSum(to);
    const earlier = await readCachedSum(from);
    if (later === null || earlier === null) writes.unchecked += to - from;
    else if (later === earlier) return;
    else if (to - from === 1) writes.written.add(to);
    else {
      const middle = Math.floor((from + to) / 2);
      await bisectForWrites(middle, to);
      await bisectForWrites(from, middle);
    }
  }
  for (let to = states.length - 1; to > 0; ) {
    let from = to;
    while (states[from - 1]?.totals === states[to]?.totals) from -= 1;
    if (from < to && (states[to]?.keys ?? 0) > smallFolderKeys) await bisectForWrites(from, to);
    to = from - 1;
  }
  return writes;
}
