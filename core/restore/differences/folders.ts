import { getTopFolder } from "#core/kernel/consul/key-folders.ts";

/** The title of the group for all keys whose top folder has no group of its own. */
const otherFoldersTitle = "Other folders";

const topFoldersMax = 100;
const subfoldersMax = 8;

function getTopAndSubfolder(key: string): { top: string; sub: string } {
  const top = getTopFolder(key);
  return { top, sub: key.slice(0, key.indexOf("/", top.length) + 1) || top };
}

/** Groups keys by their first two folders, or by the first if that has many. The list stays short for any keys. */
export function createFolderGrouper() {
  const subfolders = new Map<string, Set<string>>();
  return {
    registerKeyFolders(key: string): void {
      const { top, sub } = getTopAndSubfolder(key);
      if (!subfolders.has(top) && subfolders.size < topFoldersMax) subfolders.set(top, new Set());
      const siblings = subfolders.get(top);
      if (siblings !== undefined && siblings.size <= subfoldersMax) siblings.add(sub);
    },
    /** Call it after all keys were added. */
    getGroupTitle(key: string): string {
      const { top, sub } = getTopAndSubfolder(key);
      if (top === "") return "Keys without a folder";
      const siblings = subfolders.get(top);
      if (siblings === undefined) return otherFoldersTitle;
      return siblings.size > subfoldersMax ? top : sub;
    },
  };
}
