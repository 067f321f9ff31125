import { compareHistories } from "#core/engine/archive/changes/index.ts";
import { type IndexDeps, openIndex } from "#core/inspect/changes/index.ts";
import type { Datacenter } from "#core/kernel/permission.ts";
import type { TakenSnapshot } from "./history-store.ts";
import type { Sighting } from "./proofs.ts";
import type { OutageStore } from "./store.ts";

/**
 * Compares a new snapshot with the latest one that had ended before it began.
 * @returns both, if the datacenter went back between them
 * @throws ContentsIndexError if an index is damaged
 */
export async function findWentBack(
  deps: IndexDeps & { store: OutageStore },
  dc: Datacenter,
  snapshotId: string,
): Promise<{ earlier: TakenSnapshot; later: Sighting } | null> {
  const later = await deps.store.taken(dc, snapshotId);
  const earlier = later && (await deps.store.endedBefore(dc, later.seenMs));
  if (later === undefined || earlier === undefined) return null;
  const [before, after] = [await openIndex(deps, earlier.id), await openIndex(deps, later.id)];
  if (before === null || after === null) return null;
  const { contradictions, highestFork } = await compareHistories(
    { ...earlier, index: before },
    { ...later, index: after },
  );
  const wentBack = later.raftIndex < earlier.raftIndex || contradictions > 0;
  return wentBack ? { earlier, later: { ...later, highestFork } } : null;
}
