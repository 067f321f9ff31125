import { crc32, deflateRawSync, inflateRawSync } from "node:zlib";
import { freeBuffer } from "#core/kernel/files/free-buffer.ts";
import type { ByteReader } from "./byte-reader.ts";
import type { ByteWriter } from "./byte-writer.ts";
import { ContentsIndexError, createDamagedIndexError } from "./errors.ts";
import { blockRawBytesMax } from "./limits.ts";

/** The position of a compressed block in the index, and its checksum. */
export type BlockRange = {
  readonly position: number;
  readonly storedBytes: number;
  readonly rawBytes: number;
  /**
   * The CRC of the stored bytes. It detects damage, not forgery: an attacker with write access could change all of the
   * index.
   */
  readonly crc: number;
};

export type BlockSink = {
  /** Compresses a block and passes it on. Doesn't keep the bytes. */
  readonly write: (raw: Uint8Array) => BlockRange;
  /** Passes on bytes that aren't a block. */
  readonly raw: (bytes: Uint8Array) => void;
  /** Bytes handed on so far. */
  readonly position: () => number;
};

// Small windows and tables: blocks have a few kilobytes, and setting up the default state takes longer than the
// compression.
const blockWindowBits = 13;
const deflateOptions = { level: 3, windowBits: blockWindowBits, memLevel: 5, chunkSize: 8192 };

export function createBlockSink(onBytes: (chunk: Uint8Array) => void): BlockSink {
  let position = 0;
  const raw = (bytes: Uint8Array) => {
    position += bytes.length;
    onBytes(bytes);
  };
  return {
    write: (bytes) => {
      const stored = deflateRawSync(bytes, deflateOptions);
      const range = { position, storedBytes: stored.length, rawBytes: bytes.length, crc: crc32(stored) };
      raw(stored);
      return range;
    },
    raw,
    position: () => position,
  };
}

export type IndexSource = {
  /** Length of the index. */
  readonly bytes: number;
  /** Returns exactly `length` bytes from `offset`. Errors (a disk error, an abort) pass through unchanged. */
  readonly read: (offset: number, length: number) => Promise<Uint8Array>;
};

export async function readExactly(source: IndexSource, offset: number, length: number): Promise<Uint8Array> {
  const bytes = await source.read(offset, length);
  if (bytes.length === length) return bytes;
  throw new ContentsIndexError("CUT", `The contents index is cut: ${bytes.length} of ${length} bytes came.`);
}

/** @throws ContentsIndexError DAMAGED, CUT */
export async function readBlock(source: IndexSource, range: BlockRange): Promise<Buffer> {
  const stored = await readExactly(source, range.position, range.storedBytes);
  if (crc32(stored) !== range.crc)
    throw createDamagedIndexError(`the checksum of the block at ${range.position} is wrong`);
  return inflateExactly(stored, range.rawBytes, blockWindowBits);
}

/** Never inflates more than the expected length. */
export function inflateExactly(stored: Uint8Array, rawBytes: number, windowBits = 15): Buffer {
  // Room for the whole block plus one byte, which zlib needs to detect the end.
  const chunkSize = Math.min(Math.max(rawBytes + 1, 64), 1024 * 1024);
  let raw: Buffer;
  try {
    raw = inflateRawSync(stored, { maxOutputLength: Math.max(rawBytes, 1), chunkSize, windowBits });
  } catch (error) {
    throw createDamagedIndexError("compressed bytes can't be read", error);
  }
  if (raw.length !== rawBytes)
    throw createDamagedIndexError(`${raw.length} bytes came out where ${rawBytes} were announced`);
  return copyAndFreeZlibChunk(raw, chunkSize);
}

/**
 * Copies zlib's output, and frees the chunk that it was written to. A finished zlib call can hold on to its chunk
 * until the next full garbage collection, so all blocks of an index would pile up. The copy is collected much sooner.
 */
function copyAndFreeZlibChunk(output: Buffer, chunkSize: number): Buffer {
  // A small chunk is a part of Node's shared pool, and the output of several chunks is a copy already.
  if (output.buffer.byteLength !== chunkSize) return output;
  const copy = Buffer.from(output);
  freeBuffer(new Uint8Array(output.buffer));
  return copy;
}

/** Blocks mostly follow each other, so only the gap between them is written, which is usually 0. */
export function writeBlockRange(to: ByteWriter, range: BlockRange, expectedPosition: number): number {
  to.signed(range.position - expectedPosition);
  to.varint(range.storedBytes);
  to.varint(range.rawBytes);
  to.u32(range.crc);
  return range.position + range.storedBytes;
}

/** @param end the end of all blocks in the index; no block can reach beyond it */
export function readBlockRange(from: ByteReader, expectedPosition: number, end: number): BlockRange {
  const position = expectedPosition + from.signed();
  const storedBytes = from.readVarintUpTo(end, "the length of a block");
  const rawBytes = from.readVarintUpTo(blockRawBytesMax, "the inflated length of a block");
  if (position < 0 || position + storedBytes > end)
    throw createDamagedIndexError("a block lies outside of the index");
  return { position, storedBytes, rawBytes, crc: from.u32() };
}
