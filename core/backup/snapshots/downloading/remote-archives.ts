import { AsyncResource } from "node:async_hooks";
import { createHash } from "node:crypto";
import type { Readable } from "node:stream";
import { type DeletionService, hashStream } from "#core/backup/deletion/index.ts";
import type { ArchiveStore } from "#core/engine/storage/index.ts";
import { AppError, isAppError, toAppError } from "#core/kernel/errors.ts";
import type { Clock } from "#core/kernel/time/clock.ts";
import { asLocal, isRemoteOnly, statesWithArchive } from "../names.ts";
import type { SnapshotRecord, SnapshotStore } from "../store.ts";

/** Passes each copy of an archive to `put` until one succeeds. @throws AppError if none does. */
export type CopyReader = (
  id: string,
  put: (source: Readable, from: string) => Promise<void>,
) => Promise<void>;

type CopyDownloadProgress = { from: string; bytesDone: number; bytes: number };

/**
 * Handles archives that only exist as copies. Their size and contents are known here. Opening one waits for its
 * download, so that other code doesn't need to know where an archive is.
 */
export function createRemoteArchives(deps: {
  store: SnapshotStore;
  archives: ArchiveStore;
  deletion: Pick<DeletionService, "removeUnlistedArchive">;
  clock: Clock;
  isInTransaction: () => boolean;
}) {
  const { store, archives, clock } = deps;
  const outsideTransaction = new AsyncResource("fetch");
  const fetches = new Map<string, { done: Promise<void>; progress: CopyDownloadProgress | null }>();
  const faults = new Map<string, string>();
  let readFromCopies: CopyReader = async () => {
    throw new AppError("storage_failed", "This archive has no copies.");
  };

  /** Writes an archive again. @throws AppError if the data differs. The existing file then stays. */
  async function storeIfChecksumMatches(
    { id, archiveSha256 }: SnapshotRecord,
    source: Readable,
    onBytes: (bytes: number) => void,
  ): Promise<void> {
    const writer = await archives.create(id);
    const hash = createHash("sha256");
    try {
      for await (const chunk of source) {
        hash.update(chunk as Buffer);
        await writer.write(chunk as Buffer);
        onBytes((chunk as Buffer).length);
      }
      if (hash.digest("hex") !== archiveSha256) {
        const userMessage = "The copy doesn't match the original archive.";
        throw new AppError("storage_failed", userMessage);
      }
      await writer.commit();
    } catch (error) {
      await writer.abort();
      throw error;
    }
  }

  /** A file that someone has put back needs no copy. */
  async function downloadFromCopies(row: SnapshotRecord): Promise<void> {
    const { id } = row;
    const localSha256 = await archives
      .open(id)
      .then(hashStream)
      .catch(() => undefined);
    if (localSha256 !== row.archiveSha256)
      await readFromCopies(id, async (source, from) => {
        const progress = { from, bytesDone: 0, bytes: Number(row.archiveBytes ?? 0n) };
        const running = fetches.get(id);
        if (running !== undefined) running.progress = progress;
        await storeIfChecksumMatches(row, source, (newBytes) => {
          progress.bytesDone += newBytes;
        });
      });
    const fetched = { ...asLocal, fetchedAt: new Date(clock.nowMs()) };
    // The snapshot was deleted meanwhile, and its secrets must not stay.
    if (!(await store.updateIfInState(id, [...statesWithArchive], fetched)))
      await deps.deletion.removeUnlistedArchive(id);
  }

  /** All callers share one download, which continues without them. @returns false if none is needed. */
  async function downloadIfNeeded(
    id: string,
    isNeeded: (row: SnapshotRecord) => boolean = isRemoteOnly,
  ): Promise<boolean> {
    const row = await store.find(id);
    const running = fetches.get(id);
    if (running !== undefined) {
      await running.done;
      return true;
    }
    if (row === null || !isNeeded(row)) return false;
    const startDownloadFromCopies = (): Promise<void> => {
      faults.delete(id);
      const done = downloadFromCopies(row).finally(() => fetches.delete(id));
      done.catch((error: unknown) => faults.set(id, toAppError(error).userMessage));
      fetches.set(id, { done, progress: null });
      return done;
    };
    // The end of the download is saved after the caller's transaction, which therefore can't wait for it.
    const done = outsideTransaction.runInAsyncScope(startDownloadFromCopies);
    if (deps.isInTransaction())
      throw new AppError("conflict", "The archive is being downloaded from a copy. Try again in a moment.", {
        retryable: true,
      });
    await done;
    return true;
  }

  const archivesWithRemote: ArchiveStore = {
    ...archives,
    async stat(id, part = "archive") {
      const facts = await archives.stat(id, part);
      if (facts !== null || part !== "archive") return facts;
      const row = await store.find(id);
      if (row === null || row.awayAt === null) return null;
      return { bytes: Number(row.archiveBytes ?? 0n), changedAtMs: row.awayAt.getTime() };
    },
    async open(id, range, part = "archive") {
      try {
        return await archives.open(id, range, part);
      } catch (error) {
        const isMissing = isAppError(error, "not_found") && part === "archive";
        if (!isMissing || !(await downloadIfNeeded(id))) throw error;
        return archives.open(id, range, part);
      }
    },
  };

  return {
    /** The archive store for all other code. */
    archives: archivesWithRemote,
    setCopyReader(reader: CopyReader): void {
      readFromCopies = reader;
    },
    /** The progress of a download, or its last error. */
    getLiveProgress: (id: string) => ({
      fetching: fetches.get(id)?.progress ?? null,
      fetchFault: faults.get(id) ?? null,
    }),
    downloadIfNeeded,
    /**
     * An archive can exist although its row says otherwise: after a stop, or with an older database. It stays, and is
     * among the first to be verified again. Removing it requires reading a copy first.
     */
    async cleanUpAfterCrash(): Promise<void> {
      const remoteOnly = await store.listRemoteOnlyIds();
      for (const id of await archives.list())
        if (remoteOnly.has(id))
          await store.updateIfInState(id, [...statesWithArchive], { ...asLocal, checkedAt: null });
    },
  };
}
