import type { BlockCache } from "./block-cache.ts";
import { type IndexSource, readBlock } from "./blocks.ts";
import { createDamagedIndexError } from "./errors.ts";
import { decodeKvBlock, type KvBlock } from "./kv-block.ts";
import type { RunDirectory } from "./tail-reader.ts";

/** A position between two keys of a run. At the end of the run, `block` is the number of blocks. */
export type RunCursor = {
  readonly block: number;
  readonly index: number;
  readonly keysBefore: number;
  readonly valueBytesBefore: number;
};

export type KvRunReader = {
  /** The position of the first key that isn't less than `key`. null means the end. */
  readonly locate: (key: Uint8Array | null) => Promise<RunCursor>;
  /** Block number `block`; undefined beyond the last. */
  readonly loadBlock: (block: number) => Promise<KvBlock | undefined>;
};

/** @param cache shared by all runs: blocks are known by their position in the index */
export function createKvRunReader(
  source: IndexSource,
  run: RunDirectory,
  cache: BlockCache<KvBlock>,
): KvRunReader {
  const blocks = run.ranges.length;
  const loadBlock = async (number: number): Promise<KvBlock | undefined> => {
    const range = run.ranges[number];
    if (range === undefined) return undefined;
    const cachedBlock = cache.get(range.position);
    if (cachedBlock !== undefined) return cachedBlock;
    const block = decodeKvBlock(await readBlock(source, range), run.hasValueFingerprints);
    if (block.count !== getSizeFromTotals(run.keysBefore, number))
      throw createDamagedIndexError("a block has other keys than announced");
    if (block.valueBytesBefore(block.count) !== getSizeFromTotals(run.valueBytesBefore, number)) {
      throw createDamagedIndexError("the values of a block have other lengths than announced");
    }
    cache.set(range.position, block, block.weightBytes);
    return block;
  };
  const createCursor = (block: number, index: number, valueBytes: number): RunCursor => ({
    block,
    index,
    keysBefore: (run.keysBefore[block] ?? 0) + index,
    valueBytesBefore: (run.valueBytesBefore[block] ?? 0) + valueBytes,
  });
  const locate = async (key: Uint8Array | null): Promise<RunCursor> => {
    if (key === null || blocks === 0) return createCursor(blocks, 0, 0);
    const number = findLastBlockBefore(run, key);
    const block = await loadBlock(number);
    const index = block?.rank(key) ?? 0;
    // The position after a block's last key is the start of the next block.
    if (block === undefined || index === block.count) return createCursor(number + 1, 0, 0);
    return createCursor(number, index, block.valueBytesBefore(index));
  };
  return { locate, loadBlock };
}

/** The last block whose separator comes before `key`, or the first block. Only there can the key's position begin. */
function findLastBlockBefore(run: RunDirectory, key: Uint8Array): number {
  let low = 0;
  let high = run.ranges.length - 1;
  while (low < high) {
    const middle = (low + high + 1) >>> 1;
    const start = run.separatorEnds[middle] ?? 0;
    const end = run.separatorEnds[middle + 1] ?? 0;
    if (run.separators.compare(key, 0, key.length, start, end) < 0) low = middle;
    else high = middle - 1;
  }
  return low;
}

function getSizeFromTotals(before: readonly number[], index: number): number {
  return (before[index + 1] ?? 0) - (before[index] ?? 0);
}
