import { ByteReader } from "./byte-reader.ts";
import type { KvNumbers } from "./contract.ts";
import { createDamagedIndexError } from "./errors.ts";
import { entryBit } from "./kv-block-encoder.ts";
import { blockKeyBytesFull, blockKeysMax, blockRawBytesMax, keyBytesMax } from "./limits.ts";
import { noValueFingerprint, valueFingerprintBytes } from "./value-fingerprint.ts";

/** A decoded block: keys in byte order, and their numbers. */
export type KvBlock = {
  readonly count: number;
  readonly key: (index: number) => Uint8Array;
  /** All keys in a row, and the end of each, starting with 0. For loops over every key. */
  readonly keys: Buffer;
  readonly ends: Uint32Array;
  readonly numbers: (index: number) => KvNumbers;
  /** The indexes and lock state of all keys, which the search for changes needs. Not cached. */
  readonly marks: () => KvMarks;
  /** Compare them with `isSameValueFingerprint`. */
  readonly valueFingerprint: (index: number) => number;
  /** How many keys of the block come before `key`. */
  readonly rank: (key: Uint8Array) => number;
  /** Bytes of values of the first `index` keys. */
  readonly valueBytesBefore: (index: number) => number;
  /** Its memory in bytes, for the cache. */
  readonly weightBytes: number;
};

/** Numbers are decoded on first use: skipping folders doesn't need them. */
const numbersWeightBytes = 120;

/** @throws ContentsIndexError DAMAGED; `numbers` can throw it, too */
export function decodeKvBlock(raw: Uint8Array, hasValueFingerprints: boolean): KvBlock {
  const head = new ByteReader(raw);
  const count = head.readVarintUpTo(blockKeysMax, "the number of keys");
  const keyBytes = head.readVarintUpTo(blockKeyBytesFull + keyBytesMax, "the length of all keys");
  const keyColumnBytes = head.readVarintUpTo(blockRawBytesMax, "the length of the keys");
  const valueColumnBytes = head.readVarintUpTo(blockRawBytesMax, "the length of the values");
  const { keys, ends } = decodeKeys(new ByteReader(head.raw(keyColumnBytes)), count, keyBytes);
  const before = decodeValueSizeTotals(new ByteReader(head.raw(valueColumnBytes)), count);
  const fingerprints = head.raw(hasValueFingerprints ? count * valueFingerprintBytes : 0);
  const numberColumn = head.raw(head.left);
  let numbers: readonly KvNumbers[] | undefined;
  return {
    count,
    keys,
    ends,
    key: (index) => keys.subarray(ends[index], ends[index + 1]),
    numbers: (index) => {
      numbers ??= decodeNumbers(new ByteReader(numberColumn), ends, before);
      const keyNumbers = numbers[index];
      if (keyNumbers === undefined) throw new RangeError(`the block has ${count} keys and no ${index}`);
      return keyNumbers;
    },
    marks: () => decodeIndexesAndLocks(new ByteReader(numberColumn), count),
    valueFingerprint: (index) =>
      hasValueFingerprints ? decodeFingerprint(fingerprints, index) : noValueFingerprint,
    rank: (soughtKey) => {
      let low = 0;
      let high = count;
      while (low < high) {
        const middle = (low + high) >>> 1;
        const isBefore = keys.compare(soughtKey, 0, soughtKey.length, ends[middle], ends[middle + 1]) < 0;
        if (isBefore) low = middle + 1;
        else high = middle;
      }
      return low;
    },
    valueBytesBefore: (index) => before[index] as number,
    weightBytes: keyBytes + raw.length + count * numbersWeightBytes + 400,
  };
}

function decodeKeys(from: ByteReader, count: number, keyBytes: number) {
  const keys = Buffer.allocUnsafe(keyBytes);
  const ends = new Uint32Array(count + 1);
  let start = 0;
  let at = 0;
  for (let i = 0; i < count; i += 1) {
    const shared = from.readVarintUpTo(at - start, "the shared part of a key");
    const suffixBytes = from.readVarintUpTo(from.left, "the length of a key");
    const previous = start;
    start = at;
    if (start + shared + suffixBytes > keyBytes)
      throw createDamagedIndexError("the keys of a block are too long");
    keys.copyWithin(at, previous, previous + shared);
    at += shared;
    from.copyTo(keys, at, suffixBytes);
    at += suffixBytes;
    ends[i + 1] = at;
  }
  if (at !== keyBytes || from.left !== 0)
    throw createDamagedIndexError("the keys of a block don't have their length");
  return { keys, ends };
}

function decodeFingerprint(column: Uint8Array, index: number): number {
  let fingerprint = 0;
  for (let at = index * valueFingerprintBytes; at < (index + 1) * valueFingerprintBytes; at += 1)
    fingerprint = fingerprint * 256 + (column[at] ?? 0);
  return fingerprint;
}

/** Bytes of values before each key, and after the last. */
function decodeValueSizeTotals(from: ByteReader, count: number): Float64Array {
  const before = new Float64Array(count + 1);
  let sum = 0;
  for (let i = 1; i <= count; i += 1) {
    sum += from.varint();
    before[i] = sum;
  }
  if (from.left !== 0) throw createDamagedIndexError("a block has lengths left over");
  return before;
}

function decodeNumbers(from: ByteReader, ends: Uint32Array, before: Float64Array): KvNumbers[] {
  const decodedNumbers: KvNumbers[] = [];
  let nextOffset = 0;
  let created = 0;
  for (let i = 0; i + 1 < ends.length; i += 1) {
    const mask = from.varint();
    const valueBytes = (before[i + 1] as number) - (before[i] as number);
    const keyBytes = (ends[i + 1] as number) - (ends[i] as number);
    const bytes = from.signed() + keyBytes + valueBytes;
    const offset = nextOffset + (mask & entryBit.apart ? from.signed() : 0);
    const wide = (mask & entryBit.wide) !== 0;
    if (!wide) created += from.signed();
    const createIndex = wide ? from.f64() : created;
    const wideModifyIndex = wide ? from.f64() : 0;
    const wideLockIndex = wide ? from.f64() : 0;
    const modifyIndex = wide ? wideModifyIndex : createIndex + (mask & entryBit.modified ? from.signed() : 0);
    const lockIndex = mask & entryBit.lockIndex ? from.varint() : wideLockIndex;
    const flags = mask & entryBit.flags ? from.u64() : 0n;
    const session = mask & entryBit.session ? from.text(from.left) : "";
    const isScoped = (mask & entryBit.scoped) !== 0;
    const namespace = isScoped ? from.text(from.left) : "";
    const partition = isScoped ? from.text(from.left) : "";
    const valueIsNil = (mask & entryBit.nil) !== 0;
    const indexes = { lockIndex, createIndex, modifyIndex };
    const scope = { session, namespace, partition };
    decodedNumbers.push({ valueBytes, valueIsNil, flags, ...indexes, ...scope, offset, bytes });
    nextOffset = offset + bytes;
  }
  if (from.left !== 0) throw createDamagedIndexError("a block has bytes left over");
  return decodedNumbers;
}

/**
 * Columns that show for each key of a block whether it was written again. Columns avoid a million objects for a million
 * keys.
 */
type KvMarks = {
  readonly createIndexes: Float64Array;
  readonly modifyIndexes: Float64Array;
  /** 1 for a key that holds or held a lock. */
  readonly locks: Uint8Array;
  /**
   * Partition and namespace by position in the block, only for keys that have them. Only Consul Enterprise writes them.
   */
  readonly namespaces: ReadonlyMap<number, string>;
};

/** @throws ContentsIndexError DAMAGED */
function decodeIndexesAndLocks(from: ByteReader, count: number): KvMarks {
  const createIndexes = new Float64Array(count);
  const modifyIndexes = new Float64Array(count);
  const locks = new Uint8Array(count);
  const namespaces = new Map<number, string>();
  let created = 0;
  for (let i = 0; i < count; i += 1) {
    const mask = from.varint();
    from.varint();
    if (mask & entryBit.apart) from.varint();
    let lockIndex = 0;
    if (mask & entryBit.wide) {
      createIndexes[i] = from.f64();
      modifyIndexes[i] = from.f64();
      lockIndex = from.f64();
    } else {
      created += from.signed();
      createIndexes[i] = created;
      modifyIndexes[i] = created + (mask & entryBit.modified ? from.signed() : 0);
    }
    if (mask & entryBit.lockIndex) lockIndex = from.varint();
    if (mask & entryBit.flags) from.raw(8);
    if (mask & entryBit.session) from.raw(from.varint());
    if (mask & entryBit.scoped) {
      const namespace = from.text(from.left);
      namespaces.set(i, `${from.text(from.left)}/${namespace}`);
    }
    locks[i] = lockIndex > 0 || mask & entryBit.session ? 1 : 0;
  }
  if (from.left !== 0) throw createDamagedIndexError("a block has bytes left over");
  return { createIndexes, modifyIndexes, locks, namespaces };
}
