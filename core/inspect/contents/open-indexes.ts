import type { StoredArchive } from "#core/backup/snapshots/index.ts";
import type { ContentsIndex } from "#core/engine/archive/contents-index/index.ts";
import { setRecentlyUsed } from "#core/kernel/collections/recently-used.ts";

/** Indexes stay open that were looked into last; each holds its directory and some decoded blocks. */
const openIndexesMax = 4;

/** Keeps a few indexes open. Parallel calls for the same index share its opening or creation. */
export function createOpenIndexCache(open: (archive: StoredArchive) => Promise<ContentsIndex>) {
  const indexesById = new Map<string, Promise<ContentsIndex>>();
  return {
    open(archive: StoredArchive): Promise<ContentsIndex> {
      const cachedIndex = indexesById.get(archive.id);
      const index = cachedIndex ?? open(archive);
      setRecentlyUsed(indexesById, archive.id, index, openIndexesMax);
      if (cachedIndex === undefined) {
        index.catch(() => {
          if (indexesById.get(archive.id) === index) indexesById.delete(archive.id);
        });
      }
      return index;
    },
    forget: (id: string): void => {
      indexesById.delete(id);
    },
  };
}
