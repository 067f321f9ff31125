import { createInflateRaw } from "node:zlib";
import { freeBuffer } from "#core/kernel/files/free-buffer.ts";

/** Each run of zlib fills at most one buffer of this size. This also limits each piece of work on the main thread. */
const outputChunkBytes = 1024 * 1024;

type InflaterEvents = {
  readonly onOutput: (output: Buffer) => void;
  /** The input of the last `inflate` is used up to `usedBytes`: fewer than given exactly when the stream is over. */
  readonly onUsed: (usedBytes: number) => void;
  /** The input isn't a deflate stream. No other event follows. */
  readonly onInvalid: (zlibMessage: string) => void;
};

export type Inflater = {
  /** Inflates in zlib's thread, one call at a time. The next call is possible within `onUsed`. */
  readonly inflate: (input: Uint8Array) => void;
  /** Bytes used since the start. */
  readonly usedBytes: () => number;
  /** Frees zlib's memory; no event follows. */
  readonly close: () => void;
};

/**
 * A raw inflate stream that reports how many bytes it used. Node's Gunzip can't be used: it continues with a second
 * gzip member and silently skips appended zeros. So we read the header and the trailer ourselves.
 *
 * `onOutput` runs in a microtask, after `onUsed` could give zlib's thread its next piece. Hashing on the main thread
 * and inflating therefore overlap.
 */
export function createInflater(events: InflaterEvents): Inflater {
  const stream = createInflateRaw({ chunkSize: outputChunkBytes });
  const guardAgainstClosed = (callback: () => void) => () => {
    if (!stream.destroyed) {
      callback();
    }
  };
  stream.on("data", (output: Buffer) => queueMicrotask(guardAgainstClosed(() => events.onOutput(output))));
  stream.on("error", (error) => events.onInvalid(error.message));

  return {
    inflate: (input) => {
      const usedBefore = stream.bytesWritten;
      stream.write(input, (error) => {
        if (error || stream.destroyed) {
          return;
        }
        // Flowing output has been handed out by now; this only guards against a stream that was still paused.
        while (stream.readableLength > 0) {
          stream.read();
        }
        events.onUsed(stream.bytesWritten - usedBefore);
      });
    },
    usedBytes: () => stream.bytesWritten,
    close: () => {
      stream.destroy();
    },
  };
}

/** Frees the buffer of an output that was used. A buffer with free space stays, because it is still being filled. */
export function freeOutputBufferIfFull(output: Buffer): void {
  const isFull = output.byteOffset + output.length === output.buffer.byteLength;
  if (isFull) freeBuffer(new Uint8Array(output.buffer));
}
