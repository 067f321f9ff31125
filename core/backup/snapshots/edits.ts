import type { DeletionService } from "#core/backup/deletion/index.ts";
import type { Tx } from "#core/engine/db/index.ts";
import { createTurns } from "#core/kernel/concurrency/turns.ts";
import { createConflictError } from "#core/kernel/errors.ts";
import { createChangeGuards } from "#core/kernel/operations/change-guards.ts";
import type { SeenClock } from "#core/kernel/time/clock.ts";
import type { MountCheck } from "./checking/mount-check.ts";
import { statesWithArchive } from "./contract.ts";
import type { StoredRecordChanges } from "./history/rows.ts";
import { type SnapshotRecord, type SnapshotStore, toPinEndColumns } from "./store.ts";
import type { EarlyCounts } from "./taking/early-counts.ts";

type DrillColumns = Required<
  Pick<SnapshotRecord, "drillId" | "drillState" | "drilledAt" | "drillMs" | "drillConsulVersion">
>;

/** Changes a snapshot that already has a row: its pin, its note, what is known about it, and its deletion. */
export function createSnapshotEdits(deps: {
  store: SnapshotStore;
  deletion: Pick<DeletionService, "removeLocalArchive" | "removeSnapshot">;
  mountCheck: MountCheck;
  earlyCounts: EarlyCounts;
  clock: SeenClock;
  requireRow: (id: string) => Promise<SnapshotRecord>;
}) {
  const { store, mountCheck, clock, requireRow } = deps;
  const { addChangeGuard, assertChangeAllowed } = createChangeGuards();
  const { inTurn } = createTurns();

  /**
   * Marks the row as `deleting` before the archive is removed. After a crash or a failure in between, the cleanup
   * finishes the deletion, and no row is left without an archive.
   * @throws AppError `conflict` if it is pinned or in progress.
   */
  async function markAndRemove(id: string, isManual: boolean): Promise<SnapshotRecord> {
    const snapshot = await requireRow(id);
    if (snapshot.pinned) throw createConflictError("This snapshot is pinned. Unpin it first.");
    await assertChangeAllowed(id);
    // Otherwise, the row would be deleted, and the archive would return with the folder.
    await mountCheck.assertMounted();
    if (!(await store.markDeleting(id))) {
      throw createConflictError(
        "The snapshot was pinned in the meantime or is still running. Nothing was deleted.",
      );
    }
    await deps.deletion.removeSnapshot(id, isManual);
    return snapshot;
  }

  return {
    addChangeGuard,

    /** @param until when it is automatically unpinned; null: never. */
    async setPinned(id: string, pinned: boolean, until: Date | null, tx: Tx): Promise<void> {
      if (!pinned) await assertChangeAllowed(id);
      const isUpdated = await store.updateIfInState(
        id,
        ["taking", "uploading", ...statesWithArchive],
        { pinned, ...toPinEndColumns(until, clock) },
        tx,
      );
      if (isUpdated) return;
      await requireRow(id);
      throw createConflictError("There is no archive to pin.");
    },

    setNote: (id: string, note: string, tx: Tx) => store.update(id, { note }, tx),

    /** Of two requests at the same moment, the second finds no snapshot, so that the log has one deletion. */
    remove: (id: string, isManual = false): Promise<SnapshotRecord> =>
      inTurn(() => markAndRemove(id, isManual), id),

    /**
     * Removes a local archive with a verified copy. Opening it downloads it again.
     * @throws AppError `conflict` while it is in use.
     */
    async removeLocalArchive(copy: { id: string; snapshotId: string }): Promise<boolean> {
      await assertChangeAllowed(copy.snapshotId);
      return deps.deletion.removeLocalArchive(copy);
    },

    /** Saves the result of a drill. Does nothing if the snapshot was deleted in the meantime. */
    setDrill: (id: string, drill: DrillColumns, tx: Tx) =>
      store.updateIfInState(id, [...statesWithArchive], drill, tx),

    /** Records that this snapshot was restored, and that the comparison afterwards matched. */
    setRestored: (id: string, restoredBy: string, restoredAt: Date, tx: Tx) =>
      store.updateIfInState(id, [...statesWithArchive], { restoredBy, restoredAt }, tx),

    /** Saves the changes since the previous good snapshot. */
    setRecordChanges(id: string, changes: StoredRecordChanges, tx: Tx) {
      deps.earlyCounts.forget(id);
      return store.updateIfInState(
        id,
        [...statesWithArchive],
        { recordChangesJson: JSON.stringify(changes) },
        tx,
      );
    },
  };
}
