import type { KvRecord } from "../records/visitor.ts";
import type { ComparisonSink } from "./archive-reading.ts";
import { type BufferedKvRecord, createKvRecordCopier, isSameRecord, toEntryKeyText } from "./kv-entry.ts";
import { createKvQueue, type KvQueue } from "./kv-queue.ts";

/** Holds the keys of one archive: a few for a merge, or all of them in memory. */
export type KeySink = {
  readonly sink: Omit<ComparisonSink, "other" | "recognizes">;
  /** The next key for the merge; null when none waits. */
  readonly head: () => BufferedKvRecord | null;
  readonly shift: () => void;
  /** False as soon as this archive can't be compared in this way. */
  readonly inOrder: () => boolean;
  /** All keys by `toEntryKeyText`, or null for a merge. */
  readonly map: ReadonlyMap<string, BufferedKvRecord> | null;
};

type QueueEvents = {
  /** A key of this type is the same in both. */
  readonly onSame: (type: number) => void;
  /** A key was added to the queue. */
  readonly onPush: () => void;
};

/** For two archives that are merged. Most keys are equal in both, and only one of each pair is ever stored. */
export function createQueueSinks(events: QueueEvents): [KeySink, KeySink] {
  const queues: [KvQueue, KvQueue] = [createKvQueue(), createKvQueue()];
  return [createQueueSink(queues[0], queues[1], events), createQueueSink(queues[1], queues[0], events)];
}

function createQueueSink(queue: KvQueue, other: KvQueue, { onSame, onPush }: QueueEvents): KeySink {
  const { push, full, discard, head, shift, sorted, passed } = queue;
  const kv = (record: KvRecord): void => {
    const waiting = head() === null ? other.head() : null;
    if (waiting !== null && isSameRecord(waiting, record)) {
      passed(waiting);
      other.shift();
      onSame(record.type);
    } else {
      push(record);
      onPush();
    }
  };
  return {
    sink: { kv, full, discard },
    head,
    shift,
    inOrder: sorted,
    map: null,
  };
}

/**
 * Stores every key with about 300 bytes and the key itself. If a key exists twice, the last one counts, as in a
 * restore.
 * @param keysMax with more keys, the archive isn't compared, so that memory stays bounded
 */
export function createMapSink(keysMax: number): KeySink {
  const copyRecord = createKvRecordCopier();
  const map = new Map<string, BufferedKvRecord>();
  let tooMany = false;
  return {
    sink: {
      kv: (record) => {
        if (tooMany) {
          return;
        }
        const entry = copyRecord(record, true);
        map.set(toEntryKeyText(entry), entry);
        if (map.size > keysMax) {
          tooMany = true;
          map.clear();
        }
      },
      full: () => false,
      discard: () => {},
    },
    head: () => null,
    shift: () => {},
    inOrder: () => !tooMany,
    map,
  };
}
