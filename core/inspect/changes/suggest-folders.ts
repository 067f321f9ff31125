import { isOverlappingVault } from "#core/engine/archive/changes/index.ts";
import type { ContentsIndex, KvChild } from "#core/engine/archive/contents-index/index.ts";
import type { Clock } from "#core/kernel/time/clock.ts";
import { dayMs } from "#core/kernel/time/durations.ts";
import type { Reach } from "#core/platform/access/contract.ts";
import type { FolderSuggestions } from "./contract.ts";
import { listChildFolders } from "./folders.ts";
import { parsePathChanges } from "./rows.ts";
import { lostRecordsMin } from "./rule/counts.ts";
import { type IndexAccess, openLatestIndex } from "./snapshots-before-deletions.ts";

type Suggestion = FolderSuggestions["folders"][number];

const datacentersMax = 20;
const suggestionsMax = 6;
/** A folder that lost keys this often in a week would raise false alerts. */
const turnoversMin = 3;

/**
 * Suggests folders to watch. If one folder has more than half of the keys, all others can be deleted without a critical
 * alert. Vault's storage is left out, because Vault deletes keys as it works, such as the oldest version of a secret.
 */
export function createFolderSuggestions(deps: IndexAccess & { clock: Clock }) {
  const { store, clock } = deps;

  return async (clusterId: string, reach: Reach): Promise<FolderSuggestions> => {
    const since = new Date(clock.nowMs() - 7 * dayMs);
    const suggestionsByFolder = new Map<string, Suggestion>();
    for (const datacenter of await store.listDatacenters(reach, datacentersMax, clusterId)) {
      const filter = { ...datacenter, reach, since };
      const index = await openLatestIndex(deps, datacenter);
      if (index === null) continue;
      const removals = (await store.listKeyRemovals(filter, 200)).map((row) =>
        parsePathChanges(row.removedFromJson),
      );
      const hasTurnover = ({ folder }: Suggestion): boolean =>
        removals.filter((removed) => removed.some(({ text }) => text.startsWith(folder))).length >=
        turnoversMin;
      for (const suggestion of await findFoldersBesideDominantOne(index))
        if (
          !hasTurnover(suggestion) &&
          !suggestionsByFolder.has(suggestion.folder) &&
          !(await isOverlappingVault(index, suggestion.folder))
        )
          suggestionsByFolder.set(suggestion.folder, suggestion);
    }
    return {
      folders: [...suggestionsByFolder.values()].sort((a, b) => b.keys - a.keys).slice(0, suggestionsMax),
    };
  };
}

/** The folders of the first two levels that lie beside one with most of the keys. */
async function findFoldersBesideDominantOne(index: ContentsIndex): Promise<Suggestion[]> {
  const totals = await index.kv.readTotals("");
  const hasMostKeys = ({ keys }: KvChild): boolean => keys > totals.keys / 2;
  const topFolders = await listChildFolders(index, "");
  const largeFolder = topFolders.find(hasMostKeys);
  if (largeFolder === undefined) return [];
  const subfolders = await listChildFolders(index, largeFolder.path.text);
  const largeSubfolder = subfolders.find(hasMostKeys);
  const hiddenBy = (largeSubfolder ?? largeFolder).path.text;
  return [...topFolders, ...(largeSubfolder === undefined ? [] : subfolders)]
    .filter((child) => !hasMostKeys(child) && child.keys >= lostRecordsMin)
    .map(({ path, keys }) => ({ folder: path.text, keys, hiddenBy }));
}
