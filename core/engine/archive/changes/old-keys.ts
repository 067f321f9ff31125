import type { IndexKvReader } from "../contents-index/kv-reader.ts";
import { shortKeyBytesMax } from "../contents-index/limits.ts";
import type { ChangeType } from "./contract.ts";
import { walkKeyChanges } from "./key-changes.ts";
import { createNameSet, type NameSet } from "./name-set.ts";

/** The keys of a snapshot that the day-old one already had. Indexes would mislead, because a rebuild resets them. */
export type OldKeys = {
  /** Only for a key that the snapshot has. */
  isOld: (key: Buffer) => boolean;
  /** Only for an old key: whether the previous snapshot has it with the same raft indexes as the day-old one. */
  isStable: (key: Buffer) => boolean;
  /** The deepest folder above a key that has an old key at any depth, or else the key's first-level folder. */
  findHomeFolder: (key: Buffer) => Buffer;
};

const slash = 47;

/**
 * Where the folder ends that has the name from `start` to `end`. It is `start` if there is none. Folders beyond the length
 * of a shortened key don't count: an old index can have 100,000 levels in one name, and each would be hashed.
 */
function findFolderEnd(bytes: Buffer, start: number, end: number): number {
  let folderEnd = Math.min(end, start + shortKeyBytesMax);
  while (folderEnd > start && bytes[folderEnd - 1] !== slash) folderEnd -= 1;
  return folderEnd;
}

async function readChangedKeys(
  before: IndexKvReader,
  after: IndexKvReader,
  type: ChangeType,
): Promise<NameSet> {
  const names = createNameSet();
  if (before === after) return names;
  await walkKeyChanges(before, after, (change, { block, at }) => {
    if (change === type) names.add(block.keys, block.ends[at] ?? 0, block.ends[at + 1] ?? 0);
  });
  return names;
}

export async function readOldKeys(
  dayOld: IndexKvReader,
  previous: IndexKvReader,
  snapshot: IndexKvReader,
): Promise<OldKeys> {
  const youngKeys = await readChangedKeys(dayOld, snapshot, "added");
  const overwrittenKeys = await readChangedKeys(dayOld, previous, "changed");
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
    isStable: (key) => !overwrittenKeys.has(key),
    findHomeFolder(key) {
      const topEnd = key.indexOf(slash) + 1;
      let folderEnd = findFolderEnd(key, 0, key.length);
      while (folderEnd > topEnd && !oldFolders.has(key, 0, folderEnd))
        folderEnd = findFolderEnd(key, 0, folderEnd - 1);
      return key.subarray(0, folderEnd);
    },
  };
}
