import { isOverlappingVault } from "#core/engine/archive/changes/index.ts";
import type { ContentsIndex } from "#core/engine/archive/contents-index/index.ts";
import type { Reach } from "#core/platform/access/contract.ts";
import type { FolderCheck } from "./contract.ts";
import { toWatchedPrefixes } from "./names.ts";
import { type IndexAccess, openLatestIndex } from "./snapshots-before-deletions.ts";

/**
 * Finds the folders that are a poor choice to watch, by the latest snapshots of a cluster: those without keys, and those
 * with Vault's keys. It calls none empty if that is unknown: without a snapshot, with an unreadable index, or with a role
 * for only one datacenter.
 */
export function createEmptyOrVaultFolderFinder(deps: IndexAccess) {
  const { store } = deps;

  return async (clusterId: string, folders: readonly string[], reach: Reach): Promise<FolderCheck> => {
    const seesAll =
      reach?.some((scope) => scope.clusterId === clusterId && scope.datacenter === null) ?? true;
    const datacenters = await store.listDatacenters(reach, undefined, clusterId);
    const emptyFolders = new Set(seesAll && datacenters.length > 0 ? folders : []);
    const vaultFolders = new Set<string>();
    for (const datacenter of datacenters) {
      const index = await openLatestIndex(deps, datacenter);
      if (index === null) {
        emptyFolders.clear();
        continue;
      }
      for (const folder of folders)
        for (const prefix of await findPrefixesWithKeys(index, folder)) {
          emptyFolders.delete(folder);
          if (await isOverlappingVault(index, prefix)) vaultFolders.add(folder);
        }
    }
    return { folders: [...emptyFolders], vaultFolders: [...vaultFolders] };
  };
}

async function findPrefixesWithKeys({ kv }: ContentsIndex, folder: string): Promise<string[]> {
  const prefixes: string[] = [];
  for (const prefix of toWatchedPrefixes([folder]))
    if ((await kv.readTotals(prefix)).keys > 0) prefixes.push(prefix);
  return prefixes;
}
