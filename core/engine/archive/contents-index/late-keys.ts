import type { KvRecord } from "../records/visitor.ts";
import type { BlockSink } from "./blocks.ts";
import type { ByteWriter } from "./byte-writer.ts";
import { createKvRunWriter } from "./kv-run-writer.ts";

export type LateKeys = {
  readonly add: (record: KvRecord) => void;
  /** Writes the remaining keys. Afterwards, `runs` and `directory` are complete. */
  readonly finish: () => void;
  readonly runs: () => number;
};

/** The memory of an entry besides its key's bytes: two objects, a view and its numbers. */
const entryBytes = 320;

/**
 * Collects keys that came too late for the main run. A Consul server never writes such keys, but a manually created
 * archive can. They are sorted and written as separate runs, which readers merge. Any order of any number of keys
 * therefore gives exact results with constant memory, but reading takes longer.
 */
export function createLateKeys(sink: BlockSink, directory: ByteWriter, bytesFull: number): LateKeys {
  let records: KvRecord[] = [];
  let bytes = 0;
  let runs = 0;
  const flush = () => {
    if (records.length === 0) return;
    records.sort((a, b) => Buffer.compare(a.key, b.key) || a.offset - b.offset);
    const run = createKvRunWriter(sink);
    for (const record of records) run.add(record);
    run.finish(directory);
    runs += 1;
    records = [];
    bytes = 0;
  };
  return {
    add: (record) => {
      records.push({ ...record, key: Uint8Array.from(record.key), value: toNilOrEmpty(record) });
      bytes += record.key.length + entryBytes;
      if (bytes >= bytesFull) flush();
    },
    finish: flush,
    runs: () => runs,
  };
}

const empty = new Uint8Array();

/** Keeps nil distinct from an empty value after the value itself is dropped. */
function toNilOrEmpty(record: KvRecord): Uint8Array | null {
  return record.value === null ? null : empty;
}
