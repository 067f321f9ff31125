import type { OwnWrites } from "#core/inspect/changes/index.ts";
import type { Datacenter } from "#core/kernel/permission.ts";
import type { RestoreStore } from "#core/restore/full/index.ts";
import { type PartialRestoreStore, removedByUndo } from "#core/restore/partial/index.ts";

/** Snapkeep's own writes to datacenters, which explain missing or restored records. */
export function createOwnWrites({
  restores,
  partialRestores,
}: {
  restores: Pick<RestoreStore, "lastReplacing">;
  partialRestores: Pick<PartialRestoreStore, "lastApplied" | "undoneIn">;
}) {
  return {
    async between(dc: Datacenter, since: Date, until: Date): Promise<OwnWrites> {
      const restore = await restores.lastReplacing(dc, since, until);
      const undone = await partialRestores.undoneIn(dc, since, until);
      return {
        restored:
          restore?.firstByteSentAt == null
            ? null
            : { id: restore.id, snapshotId: restore.snapshotId, at: restore.firstByteSentAt },
        undone: undone.flatMap(({ undoneAt, ...row }) =>
          undoneAt === null ? [] : [{ at: undoneAt, removed: removedByUndo(row) }],
        ),
      };
    },

    /** When something was last written back. */
    async writtenAt(dc: Datacenter, since: Date, until: Date): Promise<Date | null> {
      const restored = await restores.lastReplacing(dc, since, until);
      const applied = await partialRestores.lastApplied(dc, since);
      const times = [restored?.firstByteSentAt, applied?.appliedAt].flatMap((at) => at?.getTime() ?? []);
      return times.length === 0 ? null : new Date(Math.max(...times));
    },
  };
}
