import { freeBuffer } from "#core/kernel/files/free-buffer.ts";
import { unreadBytesMax } from "../container/gzip-reader.ts";

/**
 * Frees the blocks of one source when the job can no longer need them. They wait so long that only a full garbage
 * collection would free them, after 64 MB.
 * @returns a function for each block that the job has accepted, in their order.
 */
export function createDelayedBlockReleaser(): (block: Uint8Array) => void {
  const blocks: Uint8Array[] = [];
  let bytes = 0;
  return (block) => {
    blocks.push(block);
    bytes += block.length;
    while (blocks[0] !== undefined && bytes - blocks[0].length >= unreadBytesMax) {
      bytes -= blocks[0].length;
      freeBuffer(blocks[0]);
      blocks.shift();
    }
  };
}
