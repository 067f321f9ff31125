import { type KeyPath, rootFolder } from "#core/engine/archive/changes/index.ts";
import type { Datacenter } from "#core/kernel/operations/scope.ts";
import { parsePathChanges } from "../rows.ts";
import type { GoodSnapshotRow } from "../snapshots-before-deletions.ts";
import type { ChangeStore } from "../store.ts";

/** More than the default retention rules keep. */
export const olderSnapshotBatchSize = 200;

/** A snapshot, the next good one, and the folders and keys in which that one can lack something. */
export type OlderSnapshot = { source: GoodSnapshotRow; next: GoodSnapshotRow; keyPaths: readonly KeyPath[] };

/**
 * One batch of the snapshots before `start`, newest first. A summary only narrows the search if it compares exactly these
 * two neighbors. Before it is written, and after retention has deleted a snapshot between them, any key can be gone.
 */
export async function listOlderSnapshots(
  store: ChangeStore,
  dc: Datacenter,
  start: GoodSnapshotRow,
): Promise<OlderSnapshot[]> {
  const sources = await store.listGoodSnapshots(dc, olderSnapshotBatchSize, {
    at: start.takenAt,
    id: start.id,
  });
  const summaries = await store.listKeyDeletions([start, ...sources].map(({ id }) => id));
  return sources.map((source, at) => {
    const next = sources[at - 1] ?? start;
    const summary = summaries.find(({ id, beforeId }) => id === next.id && beforeId === source.id);
    return {
      source,
      next,
      keyPaths: summary === undefined ? [rootFolder] : parsePathChanges(summary.removedFromJson),
    };
  });
}
