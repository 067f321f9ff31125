import type { Readable } from "node:stream";

/**
 * Fills one buffer after another from a stream. The result is only shorter at the end of the stream, and empty after
 * it.
 */
export function createFiller(source: Readable): (buffer: Buffer) => Promise<Buffer> {
  const chunks: AsyncIterator<Buffer> = source[Symbol.asyncIterator]();
  let rest: Buffer = Buffer.alloc(0);
  return async (buffer) => {
    let filled = 0;
    while (filled < buffer.length) {
      if (rest.length === 0) {
        const next = await chunks.next();
        if (next.done) break;
        rest = next.value;
      }
      const copied = rest.copy(buffer, filled);
      filled += copied;
      rest = rest.subarray(copied);
    }
    return buffer.subarray(0, filled);
  };
}
