import { type ArchiveLimits, defaultArchiveLimits } from "../contract.ts";
import type { RecordCounter } from "../state/record-counter.ts";
import type { WalkedRecord, WalkedRecordSink } from "../state/record-walker.ts";
import { decodeNonKvRecord } from "./decode-other.ts";
import { KvRecordParser } from "./kv-reader.ts";
import { kvsType } from "./record-forms.ts";
import { createUndecodableRecordError, UndecodableValueError } from "./undecodable.ts";
import type { KvRecord, OtherRecord, RecordVisitor } from "./visitor.ts";
import { callVisitor } from "./visitor-error.ts";

export type RecordDecoderOptions = {
  readonly visitor?: RecordVisitor;
  /** Whether KV records include their values. */
  readonly values?: boolean;
};

/**
 * Shared, because V8 drops the optimized code of a class together with its last object. Its fields are always copied
 * before any other code runs.
 */
const reader = new KvRecordParser();

const kvReason = "a field has no value of its kind.";

/**
 * Decodes and counts each record that a walker finds, and passes it to the visitor. Its functions throw
 * ArchiveFormatError RECORD_UNDECODABLE and RECORD_LIMIT.
 */
export function createRecordDecoder(
  limits: Pick<ArchiveLimits, "recordBytesMax" | "recordValuesMax">,
  counter: RecordCounter,
  { visitor, values = false }: RecordDecoderOptions,
): WalkedRecordSink {
  const visitKv = visitor?.kv;
  const visitOther = visitor?.other;
  const recognizes = visitor?.recognizes;
  const finishKv = (source: Uint8Array, range: RecordRange, hasHole: boolean): void => {
    counter.add(kvsType, range.bytes);
    if (visitKv !== undefined) {
      callVisitor(visitKv, toKvRecord(reader, source, range, values && !hasHole));
    }
  };

  return {
    takeAtOnce: (chunk, at, offset) => {
      if (chunk[at] !== kvsType) {
        return 0;
      }
      const end = reader.read(chunk, at + 1, chunk.length, -1);
      if (end < 0 || end - at > limits.recordBytesMax) {
        return 0;
      }
      finishKv(chunk, { type: kvsType, offset, bytes: end - at }, false);
      return end;
    },
    take: (record) => {
      if (record.type === kvsType) {
        if (reader.read(record.source, record.from + 1, record.to, record.holeAt) !== record.to) {
          throw createUndecodableRecordError(kvsType, record.offset, new UndecodableValueError(kvReason));
        }
        finishKv(record.source, record, record.holeAt >= 0);
        return;
      }
      const raw = toRecordBuffer(record);
      const isRecognized = recognizes !== undefined && callVisitor(recognizes, raw, record.offset);
      const other = isRecognized ? null : decode(raw, record, limits.recordValuesMax);
      counter.add(record.type, record.bytes);
      if (visitOther !== undefined && other !== null) {
        callVisitor(visitOther, other, raw);
      }
    },
  };
}

type RecordRange = { readonly type: number; readonly offset: number; readonly bytes: number };

function toKvRecord(
  reader: KvRecordParser,
  source: Uint8Array,
  range: RecordRange,
  withValue: boolean,
): KvRecord {
  return {
    type: kvsType,
    offset: range.offset,
    bytes: range.bytes,
    key: source.subarray(reader.keyFrom, reader.keyTo),
    valueBytes: reader.valueBytes,
    value:
      withValue && reader.hasValue
        ? source.subarray(reader.valueFrom, reader.valueFrom + reader.valueBytes)
        : null,
    flags: toFlags(reader.flagsHigh, reader.flagsLow),
    lockIndex: reader.lockIndex,
    session: toText(source, reader.sessionFrom, reader.sessionTo),
    createIndex: reader.createIndex,
    modifyIndex: reader.modifyIndex,
    namespace: toText(source, reader.namespaceFrom, reader.namespaceTo),
    partition: toText(source, reader.partitionFrom, reader.partitionTo),
  };
}

function toFlags(high: number, low: number): bigint {
  return high === 0 && low === 0 ? 0n : (BigInt(high) << 32n) | BigInt(low);
}

function toText(source: Uint8Array, from: number, to: number): string {
  return from === to ? "" : Buffer.from(source.buffer, source.byteOffset + from, to - from).toString("utf8");
}

function toRecordBuffer({ source, from, to }: WalkedRecord): Buffer {
  return Buffer.from(source.buffer, source.byteOffset + from, to - from);
}

function decode(bytes: Buffer, { type, offset }: RecordRange, valuesMax: number): OtherRecord {
  try {
    return decodeNonKvRecord(bytes, offset, valuesMax);
  } catch (error) {
    throw error instanceof UndecodableValueError ? createUndecodableRecordError(type, offset, error) : error;
  }
}

/**
 * Decodes one whole record including its type byte, with the same result that a visitor gets. A KV record includes its
 * value, and its buffers are parts of `bytes`. Use `isKvRecord` to distinguish the two results.
 *
 * @param offset the record's position in state.bin, for the result and for error messages
 * @throws ArchiveFormatError RECORD_UNDECODABLE, RECORD_LIMIT
 */
export function decodeStateRecord(bytes: Uint8Array, offset = 0): KvRecord | OtherRecord {
  const type = bytes[0];
  if (type === undefined) {
    throw createUndecodableRecordError(0, offset, new UndecodableValueError("it is empty."));
  }
  const range = { type, offset, bytes: bytes.length };
  if (type !== kvsType) {
    const whole = Buffer.from(bytes.buffer, bytes.byteOffset, bytes.length);
    return decode(whole, range, defaultArchiveLimits.recordValuesMax);
  }
  // The shared parser would keep the value in memory until it reads the next one.
  const ownReader = new KvRecordParser();
  if (ownReader.read(bytes, 1, bytes.length, -1) !== bytes.length) {
    throw createUndecodableRecordError(type, offset, new UndecodableValueError(kvReason));
  }
  return toKvRecord(ownReader, bytes, range, true);
}

export function isKvRecord(record: KvRecord | OtherRecord): record is KvRecord {
  return record.type === kvsType;
}
