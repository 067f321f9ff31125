import type { KvRecord } from "../records/visitor.ts";
import { type BlockRange, type BlockSink, writeBlockRange } from "./blocks.ts";
import { ByteWriter } from "./byte-writer.ts";
import { ContentsIndexError } from "./errors.ts";
import { KvBlockEncoder } from "./kv-block-encoder.ts";
import { separatorBytesMax } from "./limits.ts";

/** A sequence of blocks whose keys are in byte order from the first to the last. */
type KvRunWriter = {
  /** Returns false and does nothing if the key comes before the last one. */
  readonly add: (record: KvRecord, fingerprint: number | null) => boolean;
  /** Ends the last block, and writes the run's part of the directory. */
  readonly finish: (directory: ByteWriter) => void;
};

/**
 * Instead of whole first keys, the directory stores the shortest separator between two blocks: greater than the last
 * key of the first block, and not greater than the first key of the next. The separator of the first block is empty.
 */
export function createKvRunWriter(sink: BlockSink): KvRunWriter {
  const run = new Run(sink);
  return {
    add: (record, fingerprint) => run.add(record, fingerprint),
    finish: (directory) => run.finish(directory),
  };
}

class Run {
  private readonly sink: BlockSink;
  private readonly encoder = new KvBlockEncoder();
  private readonly rows = new ByteWriter(16 * 1024);
  private previous: Uint8Array = new Uint8Array(512);
  private previousBytes = -1;
  private separator: Uint8Array = new Uint8Array();
  private lastSeparator: Uint8Array = new Uint8Array();
  private separatorBytes = 0;
  private blocks = 0;
  private nextPosition = 0;

  constructor(sink: BlockSink) {
    this.sink = sink;
  }

  add(record: KvRecord, fingerprint: number | null): boolean {
    const { key } = record;
    const shared = this.measureSharedPrefixIfSorted(key);
    if (shared < 0) return false;
    if (this.encoder.full) this.endBlock();
    if (this.encoder.count === 0 && this.previousBytes >= 0) this.separator = copyFirstBytes(key, shared + 1);
    this.encoder.add(record, shared, fingerprint);
    if (key.length > this.previous.length) this.previous = new Uint8Array(key.length * 2);
    // The shared bytes are already there.
    for (let i = shared; i < key.length; i += 1) this.previous[i] = key[i] as number;
    this.previousBytes = key.length;
    return true;
  }

  finish(directory: ByteWriter): void {
    if (this.encoder.count > 0) this.endBlock();
    directory.varint(this.blocks);
    directory.raw(this.rows.view());
  }

  /** Returns -1 if the key comes before the previous one. */
  private measureSharedPrefixIfSorted(key: Uint8Array): number {
    const end = Math.min(this.previousBytes, key.length);
    const previous = this.previous;
    let at = 0;
    while (at < end && previous[at] === key[at]) at += 1;
    if (at < end) return (previous[at] as number) < (key[at] as number) ? at : -1;
    return this.previousBytes <= key.length ? Math.max(at, 0) : -1;
  }

  private endBlock(): void {
    const { count, valueBytes } = this.encoder;
    const range: BlockRange = this.sink.write(this.encoder.finishBlockAndReset());
    const { rows, separator, lastSeparator } = this;
    let shared = 0;
    while (shared < separator.length && separator[shared] === lastSeparator[shared]) shared += 1;
    rows.varint(shared);
    rows.varint(separator.length - shared);
    rows.raw(separator, shared);
    this.nextPosition = writeBlockRange(rows, range, this.nextPosition);
    rows.varint(count);
    rows.varint(valueBytes);
    this.blocks += 1;
    this.lastSeparator = separator;
    this.separatorBytes += separator.length;
    if (this.separatorBytes > separatorBytesMax) {
      throw new ContentsIndexError("TOO_LARGE", "The keys are too long for a contents index.");
    }
  }
}

/** Copies the first `count` bytes. A Buffer's own `slice` would still point into the reader's memory. */
function copyFirstBytes(bytes: Uint8Array, count: number): Uint8Array {
  return Uint8Array.from(bytes.subarray(0, count));
}
