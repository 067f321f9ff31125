const topFoldersMax = 100;
const subfoldersMax = 8;

function foldersOf(key: string): { top: string; sub: string } {
  const top = key.slice(0, key.indexOf("/") + 1);
  return { top, sub: key.slice(0, key.indexOf("/", top.length) + 1) || top };
}

/** Groups keys by their first two folders, or by the first if that has many. The list stays short for any keys. */
export function createFolders() {
  const subfolders = new Map<string, Set<string>>();
  return {
    take(key: string): void {
      const { top, sub } = foldersOf(key);
      if (!subfolders.has(top) && subfolders.size < topFoldersMax) subfolders.set(top, new Set());
      const known = subfolders.get(top);
      if (known !== undefined && known.size <= subfoldersMax) known.add(sub);
    },
    /** Call it after all keys were taken. */
    titleOf(key: string): string {
      const { top, sub } = foldersOf(key);
      if (top === "") return "Keys without a folder";
      const known = subfolders.get(top);
      if (known === undefined) return "Other folders";
      return known.size > subfoldersMax ? top : sub;
    },
  };
}
