import type { ArchiveStore, ArchiveWriter } from "#core/engine/storage/index.ts";

/** For an archive that stays in its location: only the index of its contents is written. */
export const noArchive: ArchiveWriter = {
  write: async () => undefined,
  commit: async () => undefined,
  abort: async () => undefined,
};

/** A store that uses this writer for the archive and its own for the index. */
export function withArchiveWriter(archives: ArchiveStore, writer: ArchiveWriter): ArchiveStore {
  return {
    ...archives,
    create: async (id, part = "archive") => (part === "archive" ? writer : archives.create(id, part)),
  };
}
