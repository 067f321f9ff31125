import type { IndexKvReader } from "../contents-index/kv-reader.ts";
import { walkKeyChanges } from "./key-changes.ts";
import { createNameSet } from "./name-set.ts";

/** The keys of a snapshot that an earlier one already had. Indexes would mislead, because a rebuild resets them. */
export type OldKeys = {
  /** Only for a key that the snapshot has. */
  isOld: (key: Buffer) => boolean;
  /** The deepest folder above a key that has an old key at any depth, or else the key's first-level folder. */
  findHomeFolder: (key: Buffer) => Buffer;
};

const slash = 47;

/** Where the folder ends that has the name from `start` to `end`. It is `start` if there is none. */
function findFolderEnd(bytes: Buffer, start: number, end: number): number {
  let folderEnd = end;
  while (folderEnd > start && bytes[folderEnd - 1] !== slash) folderEnd -= 1;
  return folderEnd;
}

export async function readOldKeys(earlier: IndexKvReader, snapshot: IndexKvReader): Promise<OldKeys> {
  const youngKeys = createNameSet();
  await walkKeyChanges(earlier, snapshot, (change, { block, at }) => {
    if (change === "added") youngKeys.add(block.keys, block.ends[at] ?? 0, block.ends[at + 1] ?? 0);
  });
  const oldFolders = createNameSet();
  for await (const { block, start, end } of snapshot.slices()) {
    const { keys, ends } = block;
    for (let at = start; at < end; at += 1) {
      const keyStart = ends[at] ?? 0;
      const keyEnd = ends[at + 1] ?? 0;
      if (youngKeys.has(keys, keyStart, keyEnd)) continue;
      let folderEnd = findFolderEnd(keys, keyStart, keyEnd);
      // The folders above a known one are known, too.
      while (folderEnd > keyStart && oldFolders.add(keys, keyStart, folderEnd))
        folderEnd = findFolderEnd(keys, keyStart, folderEnd - 1);
    }
  }
  return {
    isOld: (key) => !youngKeys.has(key),
    findHomeFolder(key) {
      const topEnd = key.indexOf(slash) + 1;
      let folderEnd = findFolderEnd(key, 0, key.length);
      while (folderEnd > topEnd && !oldFolders.has(key, 0, folderEnd))
        folderEnd = findFolderEnd(key, 0, folderEnd - 1);
      return key.subarray(0, folderEnd);
    },
  };
}
