import type { KeyPath, SnapshotBeforeRemoval } from "#core/engine/archive/changes/index.ts";
import type { ContentsIndex } from "#core/engine/archive/contents-index/index.ts";
import type { ArchiveStore } from "#core/engine/storage/index.ts";
import type { ContentsService } from "#core/inspect/contents/index.ts";
import type { Datacenter } from "#core/kernel/operations/scope.ts";
import { parsePathChanges } from "./rows.ts";
import type { ChangeFilter, ChangeStore } from "./store.ts";

/** The latest snapshots of a datacenter: five years with one per day. */
const snapshotsMax = 2_000;
/** Snapshots after which keys were removed. */
const removalsMax = 200;

export type GoodSnapshotRow = Awaited<ReturnType<ChangeStore["listGoodSnapshots"]>>[number];
type SnapshotsBeforeDeletions = {
  latest: GoodSnapshotRow;
  /** null: its index can't be read. */
  openLatest: () => Promise<ContentsIndex | null>;
  /** Snapshots before a removal, newest first, with the removed folders and keys. */
  earlier: readonly SnapshotBeforeRemoval<GoodSnapshotRow>[];
  /** False: there were too many. */
  isWhole: boolean;
};

export type IndexAccess = {
  store: ChangeStore;
  archives: ArchiveStore;
  contents: Pick<ContentsService, "openExisting">;
};

/** Returns null if the index can't be read. */
export const openSnapshotIndex = (
  { archives, contents }: IndexAccess,
  { id, stateSha256 }: GoodSnapshotRow,
): Promise<ContentsIndex | null> =>
  contents.openExisting({ id, store: archives, stateSha256: stateSha256 ?? "" });

export async function openLatestIndex(deps: IndexAccess, dc: Datacenter) {
  const [latest] = await deps.store.listGoodSnapshots(dc, 1);
  return latest === undefined ? null : openSnapshotIndex(deps, latest);
}

/**
 * Finds the snapshots that may have keys that are missing in the latest one. Returns null if a datacenter has no
 * snapshot.
 */
export function createPreDeletionSnapshotFinder(deps: IndexAccess) {
  const { store } = deps;
  const createIndexOpener = (snapshot: GoodSnapshotRow) => () => openSnapshotIndex(deps, snapshot);

  return async (filter: ChangeFilter & Datacenter): Promise<SnapshotsBeforeDeletions | null> => {
    const removals = await store.listKeyRemovals(filter, removalsMax);
    const goodSnapshots = await store.listGoodSnapshots(filter, removals.length === 0 ? 1 : snapshotsMax);
    const latest = goodSnapshots[0];
    if (latest === undefined) return null;
    const keyPathsBySnapshot = new Map<GoodSnapshotRow, KeyPath[]>();
    let isCutOff = false;
    for (const { beforeAt, removedFromJson } of removals) {
      // If the previous snapshot was deleted, an older one may have the keys, too.
      const source = goodSnapshots.find(({ takenAt }) => beforeAt !== null && takenAt <= beforeAt);
      const keyPaths = parsePathChanges(removedFromJson).map(
        ({ added, changed, removed, ...keyPath }) => keyPath,
      );
      if (source !== undefined)
        keyPathsBySnapshot.set(source, [...(keyPathsBySnapshot.get(source) ?? []), ...keyPaths]);
      else isCutOff ||= goodSnapshots.length === snapshotsMax;
    }
    const earlier = [...keyPathsBySnapshot].map(([source, keyPaths]) => ({
      source,
      keyPaths,
      open: createIndexOpener(source),
    }));
    const isWhole = removals.length < removalsMax && !isCutOff;
    return { latest, openLatest: createIndexOpener(latest), earlier, isWhole };
  };
}

export const toGoodSnapshotMoment = ({ id, takenAt }: GoodSnapshotRow) => ({
  snapshotId: id,
  takenAt: takenAt.toISOString(),
});
