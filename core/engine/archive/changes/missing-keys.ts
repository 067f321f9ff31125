import type { ContentsIndex } from "../contents-index/open.ts";
import type { KeyPath, PathChanges } from "./contract.ts";
import { addKey, type KeyNaming, type ListedKey, listIndexedKeys, rootFolder } from "./listed-keys.ts";
import { createNameSet, type NameSet } from "./name-set.ts";
import { createPathTally } from "./path-tally.ts";

export type KeyTest = (key: ListedKey) => boolean;

/** The missing keys of a snapshot. Each function reads them from its index again, so they take no memory. */
export type MissingKeyFinder = {
  /** The same with a further condition. */
  where: (test: KeyTest) => MissingKeyFinder;
  list: (keyPaths: readonly KeyPath[]) => AsyncGenerator<ListedKey[]>;
  /** At most 20 folders or keys that cover them, like `removedFrom` of a summary. */
  readMissingPaths: () => Promise<PathChanges[]>;
  /** Their names in the form that losses store. */
  readNameHashes: (keyPaths: readonly KeyPath[]) => Promise<Buffer>;
  /**
   * @param counted keys that don't count again. It gets the new ones.
   * @returns `of`: how many keys the folder has. `modifyIndex`: of the missing key that was written last.
   */
  count: (
    keyPath: KeyPath,
    counted?: NameSet,
  ) => Promise<{ count: number; of: number; names: string[]; modifyIndex: number }>;
};

const namesShown = 20;

/** Finds the keys that a snapshot has, and that another snapshot or Consul lacks. Locks are never missing. */
export function createMissingKeyFinder(
  index: ContentsIndex,
  isMissing: KeyTest,
  naming?: KeyNaming,
): MissingKeyFinder {
  async function* list(keyPaths: readonly KeyPath[]) {
    for (const keyPath of keyPaths)
      for await (const keys of listIndexedKeys(index, keyPath, naming))
        yield keys.filter((key) => !key.isLock && isMissing(key));
  }

  return {
    where: (test) => createMissingKeyFinder(index, (key) => isMissing(key) && test(key), naming),
    list,
    async readMissingPaths() {
      const tally = createPathTally();
      for await (const keys of list([rootFolder]))
        for (const { bytes, start, end } of keys) tally.add("removed", bytes, start, end);
      return tally.listMostChangedPaths(20, 1);
    },
    async readNameHashes(keyPaths) {
      const names = createNameSet();
      for await (const keys of list(keyPaths)) for (const key of keys) addKey(names, key);
      return names.hashes();
    },
    async count(keyPath, counted = createNameSet()) {
      const names: string[] = [];
      const missingCounts = { count: 0, of: 0, names, modifyIndex: 0 };
      for await (const keys of listIndexedKeys(index, keyPath, naming))
        for (const key of keys) {
          if (key.isLock) continue;
          missingCounts.of += 1;
          if (!isMissing(key) || !addKey(counted, key)) continue;
          missingCounts.count += 1;
          missingCounts.modifyIndex = Math.max(missingCounts.modifyIndex, key.modifyIndex);
          if (names.length < namesShown) names.push(key.bytes.toString("utf8", key.start, key.end));
        }
      return missingCounts;
    },
  };
}
