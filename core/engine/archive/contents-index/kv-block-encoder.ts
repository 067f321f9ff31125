import type { KvRecord } from "../records/visitor.ts";
import { ByteWriter } from "./byte-writer.ts";
import { blockKeyBytesFull, blockKeysMax } from "./limits.ts";
import { valueFingerprintBytes } from "./value-fingerprint.ts";

/** Which numbers follow the mask. Usual values (0, empty, contiguous) take no space. */
export const entryBit = {
  nil: 1,
  flags: 2,
  lockIndex: 4,
  session: 8,
  /** The record does not begin where the one before it in this block ended. */
  apart: 16,
  modified: 32,
  /** An index beyond 2^52: the three are written as doubles. */
  wide: 64,
  /** Enterprise's namespace and partition follow. */
  scoped: 128,
} as const;

const deltaMax = 2 ** 52;

/**
 * Writes the keys of one block in columns, which compress better and can be read separately: front-coded keys, lengths
 * of values, their fingerprints, other numbers. Before them come the count, the total bytes of the keys, and the lengths
 * of the first two columns.
 */
export class KvBlockEncoder {
  private readonly keys = new ByteWriter(16 * 1024);
  private readonly values = new ByteWriter(1024);
  private readonly fingerprints = Buffer.alloc(blockKeysMax * valueFingerprintBytes);
  private fingerprintsEnd = 0;
  private readonly numbers = new ByteWriter(16 * 1024);
  private readonly whole = new ByteWriter(32 * 1024);
  private nextOffset = 0;
  private createIndex = 0;
  private keyBytes = 0;
  count = 0;
  valueBytes = 0;

  get full(): boolean {
    return this.count >= blockKeysMax || this.keyBytes >= blockKeyBytesFull;
  }

  /**
   * @param shared how many leading bytes the key shares with the previous one; ignored for the first key
   * @param fingerprint null for all keys of an index without fingerprints
   */
  add(record: KvRecord, shared: number, fingerprint: number | null): void {
    const key = record.key;
    const prefixLength = this.count === 0 ? 0 : shared;
    this.keys.varint(prefixLength);
    this.keys.varint(key.length - prefixLength);
    this.keys.raw(key, prefixLength);
    this.values.varint(record.valueBytes);
    if (fingerprint !== null)
      this.fingerprintsEnd = this.fingerprints.writeUIntBE(
        fingerprint,
        this.fingerprintsEnd,
        valueFingerprintBytes,
      );
    this.addNumbers(record);
    this.count += 1;
    this.keyBytes += key.length;
    this.valueBytes += record.valueBytes;
  }

  /** The block, valid until the next call. The encoder is empty again. */
  finishBlockAndReset(): Uint8Array {
    this.whole.clear();
    this.whole.varint(this.count);
    this.whole.varint(this.keyBytes);
    this.whole.varint(this.keys.length);
    this.whole.varint(this.values.length);
    this.whole.raw(this.keys.view());
    this.whole.raw(this.values.view());
    this.whole.raw(this.fingerprints, 0, this.fingerprintsEnd);
    this.whole.raw(this.numbers.view());
    this.keys.clear();
    this.values.clear();
    this.fingerprintsEnd = 0;
    this.numbers.clear();
    this.nextOffset = 0;
    this.createIndex = 0;
    this.keyBytes = 0;
    this.count = 0;
    this.valueBytes = 0;
    return this.whole.view();
  }

  private addNumbers(record: KvRecord): void {
    const to = this.numbers;
    const { createIndex, modifyIndex, lockIndex, offset } = record;
    const wide = !(createIndex <= deltaMax && modifyIndex <= deltaMax && lockIndex <= deltaMax);
    const mask =
      // If values are not requested, every value is null. Only an empty value can then be nil.
      (record.value === null && record.valueBytes === 0 ? entryBit.nil : 0) |
      (record.flags === 0n ? 0 : entryBit.flags) |
      (lockIndex === 0 || wide ? 0 : entryBit.lockIndex) |
      (record.session === "" ? 0 : entryBit.session) |
      (offset === this.nextOffset ? 0 : entryBit.apart) |
      (modifyIndex === createIndex || wide ? 0 : entryBit.modified) |
      (wide ? entryBit.wide : 0) |
      (record.namespace === "" && record.partition === "" ? 0 : entryBit.scoped);
    to.varint(mask);
    to.signed(record.bytes - record.key.length - record.valueBytes);
    if (mask & entryBit.apart) to.signed(offset - this.nextOffset);
    if (wide) {
      to.f64(createIndex);
      to.f64(modifyIndex);
      to.f64(lockIndex);
    } else {
      to.signed(createIndex - this.createIndex);
      this.createIndex = createIndex;
    }
    if (mask & entryBit.modified) to.signed(modifyIndex - createIndex);
    if (mask & entryBit.lockIndex) to.varint(lockIndex);
    if (mask & entryBit.flags) to.u64(record.flags);
    if (mask & entryBit.session) to.text(record.session);
    if (mask & entryBit.scoped) {
      to.text(record.namespace);
      to.text(record.partition);
    }
    this.nextOffset = offset + record.bytes;
  }
}
