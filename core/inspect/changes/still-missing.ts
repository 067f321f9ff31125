import { findLastSnapshotsWithKeys, type MissingKeySearch } from "#core/engine/archive/changes/index.ts";
import { sumField } from "#core/kernel/collections/sum.ts";
import type { Datacenter } from "#core/kernel/operations/scope.ts";
import { createAnswerCache } from "./answer-cache.ts";
import type { StillMissingKeys } from "./contract.ts";
import {
  createPreDeletionSnapshotFinder,
  type GoodSnapshotRow,
  type IndexAccess,
  toGoodSnapshotMoment,
} from "./snapshots-before-deletions.ts";
import type { ChangeFilter } from "./store.ts";

const pathsMax = 100;

/** Finds removed keys that are still missing, and the snapshots with them. Only reads indexes. */
export function createStillMissingKeyFinder(deps: IndexAccess) {
  const getCachedAnswer = createAnswerCache<MissingKeySearch<GoodSnapshotRow>>(({ isWhole }) => isWhole);
  const findEarlierSnapshots = createPreDeletionSnapshotFinder(deps);

  return async (filter: ChangeFilter & Datacenter): Promise<StillMissingKeys | null> => {
    const snapshots = await findEarlierSnapshots(filter);
    if (snapshots === null) return null;
    const { latest, earlier, openLatest } = snapshots;
    const question = [latest.id, ...earlier.map(({ source, keyPaths }) => [source.id, keyPaths])];
    const lastHolders = await getCachedAnswer(question, async () => {
      const index = await openLatest();
      return index && findLastSnapshotsWithKeys(index, earlier);
    });
    if (lastHolders === null) return null;
    return {
      places: lastHolders.keyPaths.slice(0, pathsMax).map(({ source, lastIndex, ...keyPath }) => ({
        ...keyPath,
        last: { ...toGoodSnapshotMoment(source), raftIndex: lastIndex },
      })),
      keys: sumField(lastHolders.keyPaths, "keys"),
      from: toGoodSnapshotMoment(latest),
      isWhole: lastHolders.isWhole && snapshots.isWhole && lastHolders.keyPaths.length <= pathsMax,
    };
  };
}
