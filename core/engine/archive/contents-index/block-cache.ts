/** A cache of decoded blocks with limited memory. It drops the least recently used block first. */
export type BlockCache<Block> = {
  readonly get: (position: number) => Block | undefined;
  readonly set: (position: number, block: Block, weightBytes: number) => void;
};

export function createBlockCache<Block>(bytesMax: number): BlockCache<Block> {
  const cachedBlocks = new Map<number, { block: Block; weightBytes: number }>();
  let bytes = 0;
  return {
    get: (position) => {
      const entry = cachedBlocks.get(position);
      if (entry === undefined) return undefined;
      // A Map keeps the order of insertion, so a block that is inserted again counts as the most recent.
      cachedBlocks.delete(position);
      cachedBlocks.set(position, entry);
      return entry.block;
    },
    set: (position, block, weightBytes) => {
      bytes += weightBytes - (cachedBlocks.get(position)?.weightBytes ?? 0);
      cachedBlocks.delete(position);
      cachedBlocks.set(position, { block, weightBytes });
      for (const [oldest, { weightBytes: freed }] of cachedBlocks) {
        // The most recent block is in use. It stays even if it exceeds the limit alone.
        if (bytes <= bytesMax || oldest === position) return;
        cachedBlocks.delete(oldest);
        bytes -= freed;
      }
    },
  };
}
