import { crc32 } from "node:zlib";
import { ArchiveFormatError } from "../format-error.ts";
import { createShortHeaderError, measureGzipHeader } from "./gzip-header.ts";
import { createGzipTail, type GzipTail } from "./gzip-tail.ts";
import { createInflater, type Inflater } from "./inflater.ts";

/** A queue of chunks that joins small ones into larger pieces. */
type ByteQueue = {
  readonly push: (chunk: Uint8Array) => void;
  /** Removes whole chunks from the front, joined up to about `pieceBytes`. A larger chunk is never joined. */
  readonly take: (pieceBytes: number) => Uint8Array | null;
  readonly bytes: () => number;
  readonly clear: () => void;
};

function createByteQueue(): ByteQueue {
  let chunks: Uint8Array[] = [];
  let bytes = 0;
  return {
    push: (chunk) => {
      if (chunk.length > 0) {
        chunks.push(chunk);
        bytes += chunk.length;
      }
    },
    take: (pieceBytes) => {
      let count = 0;
      let takenBytes = 0;
      for (const chunk of chunks) {
        if (count > 0 && takenBytes + chunk.length > pieceBytes) {
          break;
        }
        count += 1;
        takenBytes += chunk.length;
      }
      const front = chunks.splice(0, count);
      bytes -= takenBytes;
      return front.length > 1 ? Buffer.concat(front, takenBytes) : (front[0] ?? null);
    },
    bytes: () => bytes,
    clear: () => {
      chunks = [];
      bytes = 0;
    },
  };
}

/** With more waiting bytes, `write` asks the caller to wait. */
export const waitingBytesMax = 1024 * 1024;
/** Bodies arrive in pieces of 16 to 64 KiB. Joined pieces need fewer calls of zlib's thread. */
const inputPieceBytes = 256 * 1024;
/**
 * A writer that waits when it is asked to can reuse or free all but this many of its latest bytes: those that wait, the
 * piece that zlib works on, and the next ones.
 */
export const unreadBytesMax = waitingBytesMax + 4 * inputPieceBytes;

export type GzipReader = {
  /** Accepts a chunk. Don't change it afterwards. If the call returns a promise, wait for it before the next chunk. */
  readonly write: (chunk: Uint8Array) => Promise<void> | undefined;
  /** Resolves when everything is read, with the first fault of the gzip layer, or null for a whole member. */
  readonly end: () => Promise<ArchiveFormatError | null>;
  /** Stops reading: later bytes are ignored, waiting writers continue, and `end` returns `fault`. */
  readonly fail: (fault: ArchiveFormatError) => void;
  readonly usedBytes: () => number;
};

type Phase = "header" | "deflate" | "tail" | "failed";

/**
 * Reads one gzip member to its last byte, checks its length and CRC-32, and detects data after it. `onOutput` gets the
 * inflated bytes in pieces. It must not throw.
 */
export function createGzipReader(onOutput: (output: Buffer) => void): GzipReader {
  return new SingleMemberReader(onOutput);
}

class SingleMemberReader implements GzipReader {
  #phase: Phase = "header";
  #header = Buffer.alloc(0);
  #headerBytes = 0;
  #fault: ArchiveFormatError | null = null;
  #inflating: Uint8Array | null = null;
  #crc = 0;
  #outputBytes = 0;
  #receivedBytes = 0;
  #wake: (() => void)[] = [];
  readonly #queue: ByteQueue = createByteQueue();
  readonly #tail: GzipTail = createGzipTail();
  readonly #inflater: Inflater;

  constructor(onOutput: (output: Buffer) => void) {
    this.#inflater = createInflater({
      onOutput: (output) => {
        this.#crc = crc32(output, this.#crc);
        this.#outputBytes += output.length;
        onOutput(output);
      },
      onUsed: (usedBytes) => this.#continueAfter(usedBytes),
      onInvalid: (message) => this.fail(new ArchiveFormatError("GZIP_DATA", message)),
    });
  }

  usedBytes = (): number => this.#headerBytes + this.#inflater.usedBytes();

  write = (chunk: Uint8Array): Promise<void> | undefined => {
    this.#receivedBytes += chunk.length;
    this.#accept(chunk);
    return this.#queue.bytes() > waitingBytesMax ? this.#nextWake() : undefined;
  };

  end = async (): Promise<ArchiveFormatError | null> => {
    while (this.#inflating !== null) {
      await this.#nextWake();
    }
    // Output is delivered in microtasks that were queued earlier. The next turn of the event loop comes after all of
    // them.
    await new Promise((resolve) => setImmediate(resolve));
    this.#inflater.close();
    return this.#fault ?? this.#conclude();
  };

  fail = (fault: ArchiveFormatError): void => {
    this.#fault ??= fault;
    this.#phase = "failed";
    this.#inflating = null;
    this.#queue.clear();
    this.#inflater.close();
    this.#wakeAll();
  };

  #accept(chunk: Uint8Array): void {
    switch (this.#phase) {
      case "header":
        this.#readHeader(chunk);
        return;
      case "deflate":
        this.#queue.push(chunk);
        this.#inflateNext();
        return;
      case "tail":
        this.#tail.write(chunk);
        return;
      case "failed":
        return;
      default:
        this.#phase satisfies never;
    }
  }

  #readHeader(chunk: Uint8Array): void {
    this.#header = Buffer.concat([this.#header, chunk]);
    try {
      const headerBytes = measureGzipHeader(this.#header);
      if (headerBytes !== null) {
        this.#headerBytes = headerBytes;
        this.#phase = "deflate";
        this.#accept(this.#header.subarray(headerBytes));
      }
    } catch (error) {
      if (!(error instanceof ArchiveFormatError)) {
        throw error;
      }
      this.fail(error);
    }
  }

  #inflateNext(): void {
    if (this.#inflating === null) {
      this.#inflating = this.#queue.take(inputPieceBytes);
      if (this.#inflating !== null) {
        this.#inflater.inflate(this.#inflating);
      }
    }
  }

  #continueAfter(usedBytes: number): void {
    const input = this.#inflating;
    this.#inflating = null;
    if (input !== null && usedBytes < input.length) {
      this.#phase = "tail";
      this.#tail.write(input.subarray(usedBytes));
      for (let rest = this.#queue.take(inputPieceBytes); rest; rest = this.#queue.take(inputPieceBytes)) {
        this.#tail.write(rest);
      }
    } else {
      this.#inflateNext();
    }
    if (this.#queue.bytes() <= waitingBytesMax / 2) {
      this.#wakeAll();
    }
  }

  #conclude(): ArchiveFormatError | null {
    const location = { offset: this.#receivedBytes };
    switch (this.#phase) {
      case "header":
        return createShortHeaderError(this.#header);
      case "deflate":
        return new ArchiveFormatError("GZIP_TRUNCATED", "unexpected EOF", location);
      case "tail":
        return this.#tail.conclude(this.#crc, this.#outputBytes, this.usedBytes());
      case "failed":
        return this.#fault;
      default:
        return this.#phase satisfies never;
    }
  }

  #nextWake(): Promise<void> {
    return new Promise((resolve) => this.#wake.push(resolve));
  }

  #wakeAll(): void {
    const wake = this.#wake;
    this.#wake = [];
    for (const resolve of wake) {
      resolve();
    }
  }
}
