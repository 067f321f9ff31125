import type { ArchiveStore } from "#core/engine/storage/index.ts";
import type { Clock } from "#core/kernel/time/clock.ts";
import type { SnapshotStore } from "../store.ts";

const checkEveryMs = 600_000;

/**
 * Counts archives that aren't in the history, because the database is older. They stay, and `snapkeep import` lists
 * them. A new archive has no row yet, so only those that were also there at the last check count.
 */
export function createUnlistedCounter({
  store,
  archives,
  clock,
}: {
  store: Pick<SnapshotStore, "listIdsWithoutRow">;
  archives: Pick<ArchiveStore, "list">;
  clock: Clock;
}) {
  let checkedMs = Number.NEGATIVE_INFINITY;
  let lastIds: ReadonlySet<string> | null = null;
  let count: number | null = null;
  /** @returns null before the second check. */
  return async function unlisted(): Promise<number | null> {
    if (clock.monotonicMs() - checkedMs < checkEveryMs) return count;
    checkedMs = clock.monotonicMs();
    const idsWithoutRow = await store.listIdsWithoutRow(await archives.list());
    const earlierIds = lastIds;
    count = earlierIds && idsWithoutRow.filter((id) => earlierIds.has(id)).length;
    lastIds = new Set(idsWithoutRow);
    return count;
  };
}
