import { type MissingKeySearch, findLastSnapshotsWithKeys } from "#core/engine/archive/changes/index.ts";
import type { Datacenter } from "#core/kernel/scope.ts";
import { createAnswers } from "./answers.ts";
import type { MissingKeys } from "./contract.ts";
import { createEarlierSnapshots, type Good, type IndexAccess, toHeldBy } from "./earlier-snapshots.ts";
import type { ChangeFilter, ChangeStore } from "./store.ts";

const pathsMax = 100;

/** Finds removed keys that are still missing, and the snapshots with them. Only reads indexes. */
export function createStillMissing(deps: IndexAccess & { store: ChangeStore }) {
  const getCachedAnswer = createAnswers<MissingKeySearch<Good>>(({ isWhole }) => isWhole);
  const findEarlierSnapshots = createEarlierSnapshots(deps);

  return async (filter: ChangeFilter & Datacenter): Promise<MissingKeys | null> => {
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
        last: { ...toHeldBy(source), raftIndex: lastIndex },
      })),
      keys: lastHolders.keyPaths.reduce((sum, { keys }) => sum + keys, 0),
      from: toHeldBy(latest),
      isWhole: lastHolders.isWhole && snapshots.isWhole && lastHolders.keyPaths.length <= pathsMax,
    };
  };
}
