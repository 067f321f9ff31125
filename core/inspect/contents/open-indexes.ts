import type { StoredArchive } from "#core/backup/snapshots/index.ts";
import type { ContentsIndex } from "#core/engine/archive/contents-index/index.ts";

/** Indexes stay open that were looked into last; each holds its directory and some decoded blocks. */
const openIndexesMax = 4;

/** Keeps a few indexes open. Parallel calls for the same index share its opening or creation. */
export function createOpenIndexes(open: (archive: StoredArchive) => Promise<ContentsIndex>) {
  const indexesById = new Map<string, Promise<ContentsIndex>>();
  return {
    open(archive: StoredArchive): Promise<ContentsIndex> {
      const cachedIndex = indexesById.get(archive.id);
      const index = cachedIndex ?? open(archive);
      // Moves the index to the end, so that the least recently used one is closed first.
      indexesById.delete(archive.id);
      indexesById.set(archive.id, index);
      if (cachedIndex === undefined) {
        index.catch(() => {
          if (indexesById.get(archive.id) === index) indexesById.delete(archive.id);
        });
      }
      for (const id of [...indexesById.keys()].slice(0, -openIndexesMax)) indexesById.delete(id);
      return index;
    },
    forget: (id: string): void => {
      indexesById.delete(id);
    },
  };
}
