import type { ContentsIndex } from "#core/engine/archive/contents-index/index.ts";
import type { Reach } from "#core/platform/access/contract.ts";
import { type IndexAccess, openIndexOf } from "./earlier-snapshots.ts";
import { watchedPrefixes } from "./names.ts";
import type { ChangeStore } from "./store.ts";

/**
 * Finds the folders that would watch nothing, because no datacenter of a cluster has keys in them in its latest snapshot.
 * It names none if that is unknown: without a snapshot, with an unreadable index, or with a role for only one datacenter.
 */
export function createEmptyFolderFinder(deps: IndexAccess & { store: ChangeStore }) {
  const { store } = deps;

  return async (clusterId: string, folders: readonly string[], reach: Reach): Promise<string[]> => {
    const seesAll =
      reach?.some((scope) => scope.clusterId === clusterId && scope.datacenter === null) ?? true;
    const datacenters = seesAll ? await store.datacenters(reach, undefined, clusterId) : [];
    const empty = new Set(datacenters.length === 0 ? [] : folders);
    for (const datacenter of datacenters) {
      if (empty.size === 0) break;
      const [latest] = await store.goodOf(datacenter, 1);
      const index = latest === undefined ? null : await openIndexOf(deps, latest);
      if (index === null) return [];
      for (const folder of empty) if (await hasKeys(index, folder)) empty.delete(folder);
    }
    return [...empty];
  };
}

async function hasKeys({ kv }: ContentsIndex, folder: string): Promise<boolean> {
  for (const prefix of watchedPrefixes([folder])) if ((await kv.stats(prefix)).keys > 0) return true;
  return false;
}
