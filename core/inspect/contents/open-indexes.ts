import type { StoredArchive } from "#core/backup/snapshots/index.ts";
import type { ContentsIndex } from "#core/engine/archive/contents-index/index.ts";

/** Indexes stay open that were looked into last; each holds its directory and some decoded blocks. */
const openIndexesMax = 4;

/** Keeps a few indexes open. Parallel calls for the same index share its opening or creation. */
export function createOpenIndexes(open: (archive: StoredArchive) => Promise<ContentsIndex>) {
  const held = new Map<string, Promise<ContentsIndex>>();
  return {
    open(archive: StoredArchive): Promise<ContentsIndex> {
      const found = held.get(archive.id);
      const index = found ?? open(archive);
      // Moves the index to the end, so that the least recently used one is closed first.
      held.delete(archive.id);
      held.set(archive.id, index);
      if (found === undefined) {
        index.catch(() => {
          if (held.get(archive.id) === index) held.delete(archive.id);
        });
      }
      for (const id of [...held.keys()].slice(0, -openIndexesMax)) held.delete(id);
      return index;
    },
    forget: (id: string): void => {
      held.delete(id);
    },
  };
}
