/** Names have one character for each byte (latin1), because a key needn't be valid UTF-8. */
export type TalliedFolder = { name: string; count: number; firstKeys: string[] };

const slash = 47;
/** Limits the memory if every key has a folder of its own. */
const foldersMax = 5_000;

/** Counts keys by their first two folders. `a/` only counts the keys directly in it, and a key without a folder counts itself. */
export function createFolderTally(keysNamed: number) {
  const folders = new Map<string, TalliedFolder>();
  return {
    add(key: Buffer): void {
      const first = key.indexOf(slash);
      const folderEnd = Math.max(first, key.indexOf(slash, first + 1)) + 1;
      const name = key.toString("latin1", 0, folderEnd || key.length);
      if (!folders.has(name) && folders.size < foldersMax)
        folders.set(name, { name, count: 0, firstKeys: [] });
      const folder = folders.get(name);
      if (folder === undefined) return;
      folder.count += 1;
      if (folder.firstKeys.length < keysNamed) folder.firstKeys.push(key.toString("latin1"));
    },
    listBusiestFirst: (): TalliedFolder[] => [...folders.values()].sort((a, b) => b.count - a.count),
  };
}
