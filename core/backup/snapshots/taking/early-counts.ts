import type { LastingRecordCounts } from "#core/engine/archive/changes/index.ts";

export type EarlyCounts = ReturnType<typeof createEarlyCounts>;

/** A snapshot that is deleted before its summary leaves its entry behind. */
const entriesMax = 1_000;

/**
 * The record counts of snapshots that have only an outline so far. With them, a page recognizes a wiped snapshot
 * without waiting for its index. After a restart, they come from the index.
 */
export function createEarlyCounts() {
  const countsById = new Map<string, LastingRecordCounts>();
  return {
    get: (id: string): LastingRecordCounts | null => countsById.get(id) ?? null,
    set(id: string, counts: LastingRecordCounts): void {
      countsById.set(id, counts);
      const [oldestId = id] = countsById.keys();
      if (countsById.size > entriesMax) countsById.delete(oldestId);
    },
    forget: (id: string): void => void countsById.delete(id),
  };
}
