import { createHash } from "node:crypto";
import type { ArchiveByteRange, ArchiveStore } from "#core/engine/storage/index.ts";
import { AppError, isAppError } from "#core/kernel/errors.ts";
import type { Logger } from "#core/kernel/logger.ts";
import type { createIntegrityChecks } from "../checking/integrity.ts";
import { type MountCheck, missingStoreText } from "../checking/mount-check.ts";
import type { ListedArchive, StoredArchive } from "../checking/verify-stored.ts";
import { isArchiveMissing, isRemoteOnly, statesWithArchive } from "../contract.ts";
import type { SnapshotRecord, SnapshotStore } from "../store.ts";

/** Opens stored archives, or says why one can't be opened. */
export function createArchiveOpener({
  archives,
  store,
  mountCheck,
  integrity,
  requireRow,
  recheckArchive,
  log,
}: {
  log: Logger;
  archives: ArchiveStore;
  store: Pick<SnapshotStore, "listGoodSnapshots">;
  mountCheck: Pick<MountCheck, "isMounted">;
  integrity: Pick<ReturnType<typeof createIntegrityChecks>, "checkSizeAndSaveState">;
  recheckArchive: (id: string) => Promise<void>;
  /** @throws AppError `not_found` */
  requireRow: (id: string) => Promise<SnapshotRecord>;
}) {
  const toStoredArchive = ({
    id,
    stateSha256,
  }: Pick<SnapshotRecord, "id" | "stateSha256">): StoredArchive => ({
    id,
    store: archives,
    stateSha256: stateSha256 ?? "",
    recheck: () => recheckArchive(id),
  });

  /** A row whose archive is there. @throws AppError `not_found`. */
  async function checkAndRequireArchive(
    id: string,
  ): Promise<{ found: SnapshotRecord; bytes: number; changedAtMs: number }> {
    const savedRow = await requireRow(id);
    const isKept = statesWithArchive.includes(savedRow.state);
    const facts = await archives.stat(id);
    const snapshot = isKept ? await integrity.checkSizeAndSaveState(savedRow, facts) : savedRow;
    // The check may just have found that only a destination has the archive.
    const usableFacts = facts ?? (isRemoteOnly(snapshot) ? await archives.stat(id) : null);
    if (usableFacts !== null && isKept) return { found: snapshot, ...usableFacts };
    throw new AppError("not_found", await explainMissingArchive(id, isKept));
  }

  async function explainMissingArchive(id: string, isKept: boolean): Promise<string> {
    if (!isKept) return "This snapshot has no stored archive.";
    if (!(await mountCheck.isMounted())) return missingStoreText;
    return `${id}.snap is missing from the archive folder. If you put it back, Snapkeep verifies it and uses it again.`;
  }

  /**
   * Reads a whole archive, and holds back its last piece until the checksum is known, so that no client mistakes a
   * damaged file for a complete one. @throws AppError `archive_invalid` once the damage is recorded.
   */
  async function* yieldIfIntact(
    { id, archiveSha256 }: SnapshotRecord,
    source: AsyncIterable<Buffer>,
  ): AsyncGenerator<Buffer> {
    const hash = createHash("sha256");
    let lastPiece: Buffer | undefined;
    for await (const piece of source) {
      hash.update(piece);
      if (lastPiece !== undefined) yield lastPiece;
      lastPiece = piece;
    }
    if (lastPiece !== undefined && hash.digest("hex") === archiveSha256) return yield lastPiece;
    await recheckArchive(id);
    throw new AppError("archive_invalid", "The archive no longer matches its checksum.");
  }

  /** The archive's data, with the facts for the headers of a download. @throws AppError `not_found`. */
  async function openArchive(id: string) {
    const { found: snapshot, bytes, changedAtMs } = await checkAndRequireArchive(id);
    return {
      bytes,
      changedAtMs,
      sha256: snapshot.archiveSha256 ?? "",
      fileName: snapshot.fileName ?? `${id}.snap`,
      isRemoteOnly: isRemoteOnly(snapshot),
      takenAt: snapshot.takenAt,
      state: snapshot.state,
      failureCode: snapshot.failureCode,
      failureText: snapshot.failureText,
      datacenter: snapshot.datacenter,
      tokenAccessorId: snapshot.tokenAccessorId,
      raftIndex: snapshot.raftIndex === null ? null : Number(snapshot.raftIndex),
      open: (range?: ArchiveByteRange) => archives.open(id, range),
      yieldIfIntact: (source: AsyncIterable<Buffer>) => yieldIfIntact(snapshot, source),
    };
  }

  return {
    openArchive,

    /**
     * Opens an archive whose data will reach a Consul server, and refuses a corrupt one.
     * @param purpose `This archive can't be <purpose>.`
     * @throws AppError `archive_invalid` if it is damaged, `not_found` if it is missing.
     */
    async openIntact(id: string, purpose: "restored" | "exported" | "used for a drill") {
      const archive = await openArchive(id);
      if (archive.state !== "corrupt") return archive;
      if (isArchiveMissing(archive))
        throw new AppError(
          "not_found",
          `This archive is missing and can't be ${purpose}. ${archive.failureText}`,
        );
      throw new AppError("archive_invalid", `This archive is corrupt and can't be ${purpose}.`);
    },

    /** For reading an archive's contents. @throws AppError `not_found`. */
    async findStoredArchive(id: string): Promise<ListedArchive> {
      const { found: row } = await checkAndRequireArchive(id);
      return { ...toStoredArchive(row), archiveSha256: row.archiveSha256 };
    },

    /** Like `findStoredArchive`, for callers that only read the index. Doesn't check whether the archive still exists. */
    async findStoredArchiveUnchecked(id: string): Promise<StoredArchive> {
      return toStoredArchive(await requireRow(id));
    },
    /** The same for a row that the caller has already read. */
    toStoredArchive,

    /** The latest good archives of a datacenter, oldest first. */
    async listGoodSnapshots(
      clusterId: string,
      datacenter: string,
      limit: number,
    ): Promise<{ archive: StoredArchive; takenAt: Date }[]> {
      const rows = await store.listGoodSnapshots(clusterId, datacenter, limit);
      return rows.reverse().map((row) => ({ archive: toStoredArchive(row), takenAt: row.takenAt }));
    },

    /**
     * Updates the snapshot's state if its archive is missing, truncated or back, so that the next operation sees it.
     * Call it before that operation's transaction, in which a returned archive can't be verified.
     */
    async refreshArchiveState(id: string): Promise<void> {
      await checkAndRequireArchive(id).catch((error: unknown) => {
        // The operation itself reports a missing snapshot or archive.
        if (!isAppError(error, "not_found"))
          log.warn({ err: error, snapshotId: id }, "archive could not be checked");
      });
    },
  };
}
