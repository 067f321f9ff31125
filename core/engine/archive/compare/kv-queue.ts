import type { KvRecord } from "../records/visitor.ts";
import { type BufferedKvRecord, compareKeyOrder, createKvRecordCopier } from "./kv-entry.ts";
import { releaseSlab, retainSlab } from "./kv-slabs.ts";

/** Above these limits, the reader of the archive waits for the merge. */
const waitingRecordsMax = 16_384;
const waitingBytesMax = 2 * 1024 * 1024;
/** Data in transit still arrives after this limit. From here on, values are stored as hashes. */
const wholeValueBytesMax = 8 * 1024 * 1024;

/** The KV records of one archive that wait for the merge, in the order of the archive. */
export type KvQueue = {
  readonly push: (record: KvRecord) => void;
  /** The next record, or null if none is waiting. */
  readonly head: () => BufferedKvRecord | null;
  /** Removes the first record. It stays readable until the next record is pushed. */
  readonly shift: () => void;
  /** Reports that the same record as this one of the other archive came and was not stored. */
  readonly passed: (same: BufferedKvRecord) => void;
  readonly full: () => boolean;
  /** False as soon as a key isn't greater than the one before it. */
  readonly sorted: () => boolean;
  /** Drops all waiting records and all later ones. */
  readonly discard: () => void;
};

export function createKvQueue(): KvQueue {
  const copyRecord = createKvRecordCopier();
  let entries: BufferedKvRecord[] = [];
  let first = 0;
  let bytes = 0;
  let last: BufferedKvRecord | null = null;
  let lastOfOther: BufferedKvRecord | null = null;
  let sorted = true;
  let discarding = false;

  const setLast = (entry: BufferedKvRecord | null, ofOther: BufferedKvRecord | null): void => {
    if (lastOfOther !== null) {
      releaseSlab(lastOfOther.home);
    }
    last = entry;
    lastOfOther = ofOther;
  };

  return {
    push: (record) => {
      if (discarding) {
        return;
      }
      const entry = copyRecord(record, bytes > wholeValueBytesMax);
      sorted &&= last === null || compareKeyOrder(last, entry) < 0;
      setLast(entry, null);
      bytes += entry.end - entry.start;
      entries.push(entry);
    },
    head: () => entries[first] ?? null,
    shift: () => {
      const entry = entries[first];
      if (entry === undefined) {
        return;
      }
      bytes -= entry.end - entry.start;
      releaseSlab(entry.home);
      first += 1;
      if (first === entries.length || first === waitingRecordsMax) {
        entries = entries.slice(first);
        first = 0;
      }
    },
    passed: (same) => {
      retainSlab(same.home);
      setLast(same, same);
    },
    full: () => entries.length - first >= waitingRecordsMax || bytes >= waitingBytesMax,
    sorted: () => sorted,
    discard: () => {
      discarding = true;
      entries = [];
      first = 0;
      bytes = 0;
      setLast(null, null);
    },
  };
}
