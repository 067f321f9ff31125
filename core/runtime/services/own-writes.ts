import { createNameSet } from "#core/engine/archive/changes/index.ts";
import type { OwnWrites } from "#core/inspect/changes/index.ts";
import type { Datacenter } from "#core/kernel/operations/scope.ts";
import type { RestoreStore } from "#core/restore/full/index.ts";
import {
  estimateRemovedByUndo,
  type PartialRestoreFiles,
  type PartialRestoreStore,
  parseStoredPlanFacts,
  readDeletedItems,
  readWrittenItems,
} from "#core/restore/partial/index.ts";

type WriteStores = {
  restoreStore: Pick<RestoreStore, "findLastReplacing">;
  partialRestoreStore: Pick<PartialRestoreStore, "listInEffect" | "findLastApplied" | "listUndone">;
};

/** Snapkeep's own writes to datacenters, which explain missing or restored records. */
export function createOwnWritesReader(
  { restoreStore, partialRestoreStore }: WriteStores,
  plans: PartialRestoreFiles,
) {
  async function listDeletingPlans(dc: Datacenter, since: Date, until: Date) {
    return (await partialRestoreStore.listInEffect(dc, since, until))
      .map((row) => {
        const { id, snapshotId, appliedAt: at } = row;
        const count = parseStoredPlanFacts(row).counts.delete;
        return at === null || count === 0 ? null : { id, snapshotId, at, count };
      })
      .filter((write) => write !== null);
  }

  return {
    async readWritesBetween(dc: Datacenter, since: Date, until: Date): Promise<OwnWrites> {
      const restore = await restoreStore.findLastReplacing(dc, since, until);
      const undone = await partialRestoreStore.listUndone(dc, since, until);
      return {
        restored:
          restore?.firstByteSentAt == null
            ? null
            : { id: restore.id, snapshotId: restore.snapshotId, at: restore.firstByteSentAt },
        undone: undone
          .map(({ undoneAt, ...row }) =>
            undoneAt === null ? null : { at: undoneAt, removed: estimateRemovedByUndo(row) },
          )
          .filter((undo) => undo !== null),
        deletions: await listDeletingPlans(dc, since, until),
      };
    },

    /** The additions that partial restores have deleted. */
    async readDeletedNames(dc: Datacenter, since: Date, until: Date) {
      const keys = createNameSet();
      const configEntries = new Set<string>();
      for (const plan of await listDeletingPlans(dc, since, until))
        for await (const { kind, id } of readDeletedItems(plans, plan.id))
          if (kind === "kv") keys.add(Buffer.from(id, "base64url"));
          else configEntries.add(id);
      return { keys, configEntries };
    },

    async *readRestoredItems(dc: Datacenter, since: Date, until: Date) {
      for (const { id } of await partialRestoreStore.listInEffect(dc, since, until))
        yield* readWrittenItems(plans, id);
    },

    /** The IDs of the snapshots that were restored, in full or in part. A rollback repairs no deletion. */
    async listRestoredSnapshotIds(dc: Datacenter, since: Date, until: Date): Promise<string[]> {
      const restore = await restoreStore.findLastReplacing(dc, since, until);
      const appliedRestores = [
        ...(restore?.returnOf === null ? [restore] : []),
        ...(await partialRestoreStore.listInEffect(dc, since, until)),
      ];
      return [...new Set(appliedRestores.map(({ snapshotId }) => snapshotId))];
    },

    /** When something was last written back. */
    async findLastWriteTime(dc: Datacenter, since: Date, until: Date): Promise<Date | null> {
      const restored = await restoreStore.findLastReplacing(dc, since, until);
      const applied = await partialRestoreStore.findLastApplied(dc, since);
      const times = [restored?.firstByteSentAt, applied?.appliedAt]
        .filter((at) => at != null)
        .map((at) => at.getTime());
      return times.length === 0 ? null : new Date(Math.max(...times));
    },
  };
}
