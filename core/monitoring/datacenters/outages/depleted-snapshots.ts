// Here, a snapshot that has lost all keys also counts as depleted. Snapkeep takes one after each large loss.
import type { LastingRecordCounts } from "#core/engine/archive/changes/index.ts";
import { isLargeFall } from "#core/inspect/changes/index.ts";
import type { Datacenter } from "#core/kernel/operations/scope.ts";
import type { FindSnapshotToRestore } from "#core/restore/full/index.ts";
import type { TakenSnapshot } from "./history-store.ts";
import type { OutageStore } from "./store.ts";

export type DepletedSnapshotDeps = {
  store: OutageStore;
  findToRestore: FindSnapshotToRestore;
  /** null: the snapshot can't be read. */
  readRecordCounts: (snapshotId: string) => Promise<LastingRecordCounts | null>;
};

/** A datacenter that only serves the catalog can have a year of snapshots without keys. */
const keylessMax = 500;

/** Whether the later counts have far more records, as after a restore over depleted data. */
export const isRefilled = (earlier: LastingRecordCounts, later: LastingRecordCounts): boolean =>
  (earlier.keys === 0 && (later.keys ?? 0) > 0) ||
  ["keys", "acl", "config"].some((name) => isLargeFall(later[name] ?? 0, earlier[name] ?? 0));

/** @returns the ID of the last complete snapshot before a depleted one. null: this snapshot isn't depleted. */
export async function findLastCompleteSnapshotId(
  { store, findToRestore, readRecordCounts }: DepletedSnapshotDeps,
  dc: Datacenter,
  snapshot: TakenSnapshot,
): Promise<string | null> {
  const choice = await findToRestore(dc, { id: snapshot.id, takenAt: snapshot.takenAt.toISOString() });
  if (choice?.complete) return choice.complete.id;
  // Fewer than ten keys are too few to count as depleted.
  let candidate: TakenSnapshot | undefined = snapshot;
  for (let count = 0; candidate !== undefined && count < keylessMax; count += 1) {
    if ((await readRecordCounts(candidate.id))?.keys !== 0)
      return candidate === snapshot ? null : candidate.id;
    candidate = await store.findLatestSnapshotEndedBy(dc, candidate.seenMs - 1);
  }
  return null;
}
