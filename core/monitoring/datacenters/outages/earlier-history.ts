import type { SnapshotHistory } from "#core/engine/archive/changes/index.ts";
import { type IndexDeps, openIndexWithRetry } from "#core/inspect/changes/index.ts";
import type { Datacenter } from "#core/kernel/operations/scope.ts";
import type { OutageStore } from "./store.ts";

/** What a datacenter had before the last fall of its raft index up to this snapshot. null: it never fell, or that is unreadable. */
export async function findHistoryBeforeIndexFall(
  deps: IndexDeps & { store: OutageStore },
  dc: Datacenter,
  snapshotId: string,
): Promise<SnapshotHistory | null> {
  const snapshot = await deps.store.findTakenSnapshot(dc, snapshotId);
  if (snapshot === undefined) return null;
  const fall = (await deps.store.listWithPossibleDataLoss(dc))
    .map(({ proof }) => proof)
    .filter((proof) => proof !== null)
    .find(
      ({ raftIndex, laterIndex, foundAt }) => laterIndex < raftIndex && new Date(foundAt) <= snapshot.takenAt,
    );
  if (fall === undefined) return null;
  const index = await openIndexWithRetry(deps, fall.snapshotId);
  return index && { index, raftIndex: fall.raftIndex };
}
