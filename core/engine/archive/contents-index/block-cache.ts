/** A cache of decoded blocks with limited memory. It drops the least recently used block first. */
export type BlockCache<Block> = {
  readonly get: (position: number) => Block | undefined;
  readonly set: (position: number, block: Block, weightBytes: number) => void;
};

export function createBlockCache<Block>(bytesMax: number): BlockCache<Block> {
  const held = new Map<number, { block: Block; weightBytes: number }>();
  let bytes = 0;
  return {
    get: (position) => {
      const found = held.get(position);
      if (found === undefined) return undefined;
      // A Map keeps the order of insertion, so a block that is inserted again counts as the most recent.
      held.delete(position);
      held.set(position, found);
      return found.block;
    },
    set: (position, block, weightBytes) => {
      bytes += weightBytes - (held.get(position)?.weightBytes ?? 0);
      held.delete(position);
      held.set(position, { block, weightBytes });
      for (const [oldest, { weightBytes: freed }] of held) {
        // The most recent block is in use. It stays even if it exceeds the limit alone.
        if (bytes <= bytesMax || oldest === position) return;
        held.delete(oldest);
        bytes -= freed;
      }
    },
  };
}
