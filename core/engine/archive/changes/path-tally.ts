// Counts changed keys per folder. Keys come in byte order, so a folder is complete as soon as a key outside of it
// comes. Memory only holds the folders above the last key and the busiest entries of each.
import { sumBy } from "#core/kernel/collections/sum.ts";
import { toKeyName } from "../contents-index/key-bytes.ts";
import type { ChangeType, PathChanges } from "./contract.ts";

type Counts = Record<ChangeType, number>;
type PathNode = Counts & {
  readonly name: Buffer;
  readonly isFolder: boolean;
  /** Changes directly in this folder, not in its subfolders. */
  own: number;
  /** The keys of those changes, if there are few. */
  readonly keys: PathNode[];
  readonly folders: PathNode[];
};

/** Deeper folders count toward their parent at this depth. */
const depthMax = 4;
const foldersKept = 24;
const keysNamed = 4;
const slash = 47;

const sumChanges = (node: Counts): number => node.added + node.changed + node.removed;
const sortBusiestFirst = (nodes: readonly PathNode[]): PathNode[] =>
  [...nodes].sort((a, b) => sumChanges(b) - sumChanges(a));
const createNode = (name: Buffer, isFolder: boolean): PathNode => ({
  name,
  isFolder,
  added: 0,
  changed: 0,
  removed: 0,
  own: 0,
  keys: [],
  folders: [],
});

export function createPathTally() {
  const root = createNode(Buffer.alloc(0), true);
  /** The folders above the last key. */
  const open: PathNode[] = [];

  function closeInnermostFolder(): void {
    const closedFolder = open.pop();
    const parent = open.at(-1) ?? root;
    if (closedFolder === undefined) return;
    parent.added += closedFolder.added;
    parent.changed += closedFolder.changed;
    parent.removed += closedFolder.removed;
    parent.folders.push(closedFolder);
    if (parent.folders.length > foldersKept * 4)
      parent.folders.splice(
        0,
        parent.folders.length,
        ...sortBusiestFirst(parent.folders).slice(0, foldersKept),
      );
  }

  return {
    /** Counts a key: the bytes of `keys` from `start` to `end`. */
    add(change: ChangeType, keys: Buffer, start: number, end: number): void {
      let folder = open.at(-1);
      while (folder !== undefined && !containsKey(folder, keys, start, end)) {
        closeInnermostFolder();
        folder = open.at(-1);
      }
      let from = start + (folder?.name.length ?? 0);
      while (open.length < depthMax) {
        const at = keys.indexOf(slash, from);
        if (at < 0 || at >= end) break;
        from = at + 1;
        folder = createNode(Buffer.from(keys.subarray(start, from)), true);
        open.push(folder);
      }
      const node = folder ?? root;
      node[change] += 1;
      node.own += 1;
      if (node.own > keysNamed) return;
      const key = createNode(Buffer.from(keys.subarray(start, end)), false);
      key[change] = 1;
      node.keys.push(key);
    },

    /**
     * Returns at most `most` folders and keys, the busiest first.
     * @param share replaces a folder by its contents if they have this share of its changes
     */
    listMostChangedPaths(most: number, share: number): PathChanges[] {
      while (open.length > 0) closeInnermostFolder();
      let chosen = sumChanges(root) > 0 ? [root] : [];
      for (;;) {
        let freeSlots = most - chosen.length;
        const finer = sortBusiestFirst(chosen).flatMap((node) => {
          const inside = sortBusiestFirst([
            ...node.folders,
            ...(node.own <= keysNamed ? node.keys : []),
          ]).slice(0, freeSlots + 1);
          const coveredChanges = sumBy(inside, (child) => sumChanges(child));
          if (inside.length === 0 || coveredChanges < share * sumChanges(node)) return [node];
          freeSlots -= inside.length - 1;
          return inside;
        });
        if (finer.every((node) => chosen.includes(node))) break;
        chosen = finer;
      }
      return sortBusiestFirst(chosen).map(({ name, isFolder, added, changed, removed }) => ({
        ...toKeyName(name),
        isFolder,
        added,
        changed,
        removed,
      }));
    },
  };
}

function containsKey({ name }: PathNode, keys: Buffer, start: number, end: number): boolean {
  if (end - start < name.length) return false;
  // The end differs first.
  for (let at = name.length - 1; at >= 0; at -= 1) if (name[at] !== keys[start + at]) return false;
  return true;
}
