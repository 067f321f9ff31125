// A model of Consul's state with raft indexes, for tests that need thousands of histories.
import type { SnapshotHistory } from "#core/engine/archive/changes/index.ts";
import { openContentsIndex } from "#core/engine/archive/contents-index/open.ts";
import type { DifferenceLine } from "#core/engine/archive/thread/index.ts";
import { createTestIndexSource, createTestKvRecord, createTestRecord, makeIndex } from "./contents-index.ts";

const tables = { kv: "kvs", "config-entry": "config-entries", "acl-token": "acl-tokens" } as const;
/** A value of null deletes the record. */
export type Write = { kind: keyof typeof tables; name: string; value: number | null };
type StoredRecord = Write & { created: number; modified: number };
export type State = {
  raftIndex: number;
  records: Map<string, StoredRecord>;
  tableIndexes: Map<string, number>;
};

/** Each write takes the next raft index, from 1 on. */
export function replay(writes: readonly Write[]): State {
  const state: State = { raftIndex: 0, records: new Map(), tableIndexes: new Map() };
  for (const write of writes) {
    state.raftIndex += 1;
    const id = `${write.kind} ${write.name.toLowerCase()}`;
    const created = state.records.get(id)?.created ?? state.raftIndex;
    if (write.value === null) state.records.delete(id);
    else state.records.set(id, { ...write, created, modified: state.raftIndex });
    state.tableIndexes.set(tables[write.kind], state.raftIndex);
  }
  return state;
}

export async function toHistory({ raftIndex, records, tableIndexes }: State): Promise<SnapshotHistory> {
  const stored = [...records.values()].map(({ kind, name, created, modified }) => {
    if (kind === "kv") return createTestKvRecord(name, { createIndex: created, modifyIndex: modified });
    const indexes = { CreateIndex: created, ModifyIndex: modified };
    return createTestRecord(kind, name, kind === "config-entry" ? { Entry: indexes } : indexes, 0);
  });
  const indexRecords = [...tableIndexes].map(([Key, Value]) =>
    createTestRecord("index", Key, { Key, Value }, 0),
  );
  return {
    raftIndex,
    index: await openContentsIndex(createTestIndexSource(makeIndex([...stored, ...indexRecords]))),
  };
}

/** The records whose values differ, each with its line in a comparison. */
export function differencesOf(snapshot: State, live: State) {
  const sideOf = (record?: StoredRecord) =>
    record ? { offset: 0, bytes: 1, modifyIndex: record.modified } : null;
  return [...new Map([...snapshot.records, ...live.records])].flatMap(([key, { kind, name }]) => {
    const [old, now] = [snapshot.records.get(key), live.records.get(key)];
    const line: DifferenceLine = {
      kind,
      typeName: "",
      id: kind === "kv" ? Buffer.from(name).toString("base64url") : name,
      ns: "",
      change: old === undefined ? "added" : now === undefined ? "removed" : "changed",
      churn: false,
      parts: [],
      before: sideOf(old),
      after: sideOf(now),
    };
    return old?.value === now?.value ? [] : [{ old, now, line }];
  });
}
