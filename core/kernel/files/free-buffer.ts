import { ReadStream } from "node:fs";
import { MessageChannel } from "node:worker_threads";

const { port1: nowhere } = new MessageChannel();
nowhere.close();

/**
 * Frees the memory of an unused buffer by transferring it to a closed port. Otherwise, each new buffer would
 * need fresh memory until the next garbage collection, and the system would have to clear it. A part of a
 * larger buffer isn't freed.
 */
export function freeBuffer({ buffer, byteLength }: Uint8Array): void {
  if (buffer instanceof ArrayBuffer && buffer.byteLength === byteLength) nowhere.postMessage(null, [buffer]);
}

/**
 * The chunks of a source, each valid until the next is requested. Only those of a file are freed then, because no other
 * code has them.
 */
export async function* yieldAndFreeChunks<Chunk extends Uint8Array>(
  source: AsyncIterable<Chunk>,
): AsyncGenerator<Chunk> {
  for await (const chunk of source) {
    yield chunk;
    if (source instanceof ReadStream) freeBuffer(chunk);
  }
}
