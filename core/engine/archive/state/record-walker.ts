import { ArchiveFormatError } from "../format-error.ts";
import {
  countContainedValues,
  countPayloadBytes,
  lengthBytesByLead,
  msgpackNeverUsed,
  payloadBytesByLead,
  readLength,
  valuesByLead,
} from "./msgpack-lead.ts";
import { RecordBuffer } from "./record-buffer.ts";

/** A complete record. Its type byte is at `offset` in state.bin and included in `bytes`. */
export type WalkedRecord = {
  readonly type: number;
  readonly offset: number;
  readonly bytes: number;
  /** The position of its bytes, starting with the type byte. They are only valid during the call. */
  readonly source: Uint8Array;
  readonly from: number;
  readonly to: number;
  /** Where the bytes of a KV value were left out of `source`, or -1. */
  readonly holeAt: number;
};

export type WalkedRecordSink = {
  readonly take: (record: WalkedRecord) => void;
  /**
   * Can accept the record whose type byte is at `at` if the chunk contains all of it, and returns its end. If it
   * returns 0, the record goes to `take`, which also handles unusual and split records.
   */
  readonly takeAtOnce?: (chunk: Uint8Array, at: number, offset: number) => number;
};

export type WalkerLimits = {
  /** RECORD_LIMIT: the size of one record without a long KV value. */
  readonly recordBytesMax: number;
  /** Whether KV values that are longer than a chunk are joined, too. Never beyond `recordBytesMax`. */
  readonly keepsValues: boolean;
};

export type RecordWalker = {
  /** @throws ArchiveFormatError RECORD_INVALID, RECORD_TRUNCATED, RECORD_LIMIT; don't use the walker after that */
  readonly write: (chunk: Uint8Array) => void;
  /** @throws ArchiveFormatError RECORD_TRUNCATED when the last record is not whole */
  readonly end: () => void;
};

/** A KV value of this size or more can be left out of the stored bytes of its record. */
const longValueBytes = 0x10000;
const valueName = Buffer.from("\xa5Value", "latin1");
const kvsType = 2;

/**
 * Finds the records of state.bin without decoding them. Each is one type byte and one msgpack value. It counts the
 * values to come, so nesting needs no memory, and it skips long strings. Only a record that crosses the end of a chunk
 * is copied, and a KV record without its value.
 *
 * @param startOffset where the first record starts in state.bin
 * @param endOffset the length of state.bin; a value that would end after it is recognized as truncated immediately
 */
export function createRecordWalker(
  startOffset: number,
  endOffset: number,
  sink: WalkedRecordSink,
  limits: WalkerLimits = { recordBytesMax: Number.POSITIVE_INFINITY, keepsValues: true },
): RecordWalker {
  const walk: Walk = {
    ...limits,
    endOffset,
    sink,
    offset: startOffset,
    recordOffset: startOffset,
    boundOffset: 0,
    type: 0,
    valuesLeft: 0,
    payloadBytesLeft: 0,
    buffered: new RecordBuffer(),
    keepsFrom: 0,
    hole: null,
    rest: new Uint8Array(),
  };
  return {
    // At most four bytes of a length remain of a chunk, and usually none.
    write: (chunk) => walkChunk(walk, walk.rest.length === 0 ? chunk : Buffer.concat([walk.rest, chunk])),
    end: () => {
      if (walk.offset + walk.rest.length !== walk.recordOffset) {
        throw createTruncatedRecordError(walk);
      }
    },
  };
}

type Walk = WalkerLimits & {
  readonly endOffset: number;
  readonly sink: WalkedRecordSink;
  /** Where the next chunk starts, including `rest`. */
  offset: number;
  recordOffset: number;
  /** Where the record would exceed its limit. */
  boundOffset: number;
  type: number;
  /** Values of this record that have not started yet. At 0 and without a remaining payload, a type byte comes next. */
  valuesLeft: number;
  payloadBytesLeft: number;
  /** The bytes of this record from earlier chunks. */
  readonly buffered: RecordBuffer;
  /** The position in the next chunk from which its bytes belong to the record. */
  keepsFrom: number;
  /** The long value of this KV record, and where its bytes were left out of `buffered`, if they were. */
  hole: { readonly at: number } | null;
  /** The beginning of a value whose length is not whole yet. */
  rest: Uint8Array;
};

/** This loop sees every value of every record of snapshots of gigabytes, so its state is in local variables. */
function walkChunk(walk: Walk, chunk: Uint8Array): void {
  const end = chunk.length;
  const bytesLeft = walk.endOffset - walk.offset;
  const takeAtOnce = walk.sink.takeAtOnce;
  let valuesLeft = walk.valuesLeft;
  // Skips payloads without checking whether the chunk contains them. The rest is in the next chunk.
  let at = walk.payloadBytesLeft;
  let bound = walk.boundOffset - walk.offset;
  walk.rest = chunk.subarray(end);
  if (at > 0 && at <= end && valuesLeft === 0) {
    endRecord(walk, chunk, at);
  }
  while (at < end) {
    const byte = chunk[at] ?? 0;
    if (valuesLeft === 0) {
      const next = takeAtOnce?.(chunk, at, walk.offset + at) ?? 0;
      if (next > 0) {
        at = next;
        walk.recordOffset = walk.offset + next;
        continue;
      }
      walk.type = byte;
      walk.keepsFrom = at;
      bound = at + walk.recordBytesMax;
      valuesLeft = 1;
      at += 1;
      continue;
    }
    const lengthBytes = lengthBytesByLead[byte] ?? 0;
    if (lengthBytes === 0) {
      if (byte === msgpackNeverUsed) {
        throw createInvalidRecordError(walk, at);
      }
      at += 1 + (payloadBytesByLead[byte] ?? 0);
      valuesLeft += (valuesByLead[byte] ?? 0) - 1;
    } else {
      if (at + 1 + lengthBytes > end) {
        walk.rest = Uint8Array.from(chunk.subarray(at));
        break;
      }
      const length = readLength(chunk, at + 1, lengthBytes);
      if (length >= longValueBytes && walk.type === kvsType && isFirstKvValue(walk, chunk, at)) {
        bound += length;
        skipValueIfUnwantedOrLarge(walk, chunk, at + 1 + lengthBytes, length);
      }
      at += 1 + lengthBytes + countPayloadBytes(byte, length);
      valuesLeft += countContainedValues(byte, length) - 1;
    }
    // Every value has at least one byte, so the announced values must fit into the rest of state.bin.
    if (at + valuesLeft > bytesLeft) {
      throw createTruncatedRecordError(walk);
    }
    if (at + valuesLeft > bound) {
      throw createRecordTooLargeError(walk);
    }
    if (valuesLeft === 0 && at <= end) {
      endRecord(walk, chunk, at);
    }
  }
  const isInRecord = valuesLeft > 0 || at > end;
  bufferUnfinishedRecord(walk, chunk, end - walk.rest.length, isInRecord);
  walk.valuesLeft = valuesLeft;
  walk.payloadBytesLeft = Math.max(0, at - end);
  walk.offset += end - walk.rest.length;
  walk.boundOffset = walk.offset + bound - (end - walk.rest.length);
}

/** Whether the string that starts at `at` is the first one in its record after the field name "Value". */
function isFirstKvValue(walk: Walk, chunk: Uint8Array, at: number): boolean {
  const lead = chunk[at];
  if (walk.hole !== null || (lead !== 0xdb && lead !== 0xc6)) {
    return false;
  }
  const from = at - valueName.length;
  return valueName.every((byte, index) => {
    const position = from + index - walk.keepsFrom;
    return (
      (position >= 0 ? chunk[from + index] : walk.buffered.getByte(walk.buffered.length + position)) === byte
    );
  });
}

function skipValueIfUnwantedOrLarge(walk: Walk, chunk: Uint8Array, payloadAt: number, bytes: number): void {
  if (walk.keepsValues && bytes <= walk.recordBytesMax) {
    walk.hole = { at: -1 };
    return;
  }
  walk.buffered.add(chunk.subarray(walk.keepsFrom, payloadAt));
  walk.hole = { at: walk.buffered.length };
  walk.keepsFrom = payloadAt + bytes;
}

function bufferUnfinishedRecord(walk: Walk, chunk: Uint8Array, end: number, isInRecord: boolean): void {
  if (isInRecord && walk.keepsFrom < end) {
    walk.buffered.add(chunk.subarray(walk.keepsFrom, end));
  }
  walk.keepsFrom = isInRecord ? Math.max(0, walk.keepsFrom - end) : 0;
}

function endRecord(walk: Walk, chunk: Uint8Array, at: number): void {
  const { type, recordOffset: offset, buffered, sink } = walk;
  const next = walk.offset + at;
  const bytes = next - offset;
  if (buffered.length === 0) {
    sink.take({ type, offset, bytes, source: chunk, from: walk.keepsFrom, to: at, holeAt: -1 });
  } else {
    if (walk.keepsFrom < at) {
      buffered.add(chunk.subarray(walk.keepsFrom, at));
    }
    const holeAt = walk.hole?.at ?? -1;
    sink.take({ type, offset, bytes, source: buffered.bytes(), from: 0, to: buffered.length, holeAt });
    buffered.clear();
  }
  walk.hole = null;
  walk.recordOffset = next;
}

function createInvalidRecordError(walk: Walk, at: number): ArchiveFormatError {
  const text = `The record of type ${walk.type} at byte ${walk.recordOffset} of state.bin isn't valid msgpack.`;
  return new ArchiveFormatError("RECORD_INVALID", text, { member: "state.bin", offset: walk.offset + at });
}

function createTruncatedRecordError(walk: Walk): ArchiveFormatError {
  const text = `The record of type ${walk.type} at byte ${walk.recordOffset} of state.bin is truncated.`;
  return new ArchiveFormatError("RECORD_TRUNCATED", text, { member: "state.bin", offset: walk.recordOffset });
}

function createRecordTooLargeError(walk: Walk): ArchiveFormatError {
  const text = `The record of type ${walk.type} at byte ${walk.recordOffset} of state.bin has more than ${walk.recordBytesMax} bytes.`;
  return new ArchiveFormatError("RECORD_LIMIT", text, { member: "state.bin", offset: walk.recordOffset });
}
