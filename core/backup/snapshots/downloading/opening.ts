import type { ArchiveStore, ByteRange } from "#core/engine/storage/index.ts";
import { AppError } from "#core/kernel/errors.ts";
import type { createIntegrity } from "../checking/integrity.ts";
import { type MountCheck, missingStoreText } from "../checking/mount-check.ts";
import type { StoredArchive } from "../checking/verify-stored.ts";
import { isMissing, keptStates } from "../contract.ts";
import { isRemoteOnly } from "../names.ts";
import type { SnapshotRecord, SnapshotStore } from "../store.ts";

/** Opens stored archives, or says why one can't be opened. */
export function createOpening({
  archives,
  store,
  mountCheck,
  integrity,
  row,
}: {
  archives: ArchiveStore;
  store: Pick<SnapshotStore, "goodOf">;
  mountCheck: Pick<MountCheck, "isThere">;
  integrity: Pick<ReturnType<typeof createIntegrity>, "noteSize">;
  /** @throws AppError `not_found` */
  row: (id: string) => Promise<SnapshotRecord>;
}) {
  /** A row whose archive is there. @throws AppError `not_found`. */
  async function kept(id: string): Promise<{ found: SnapshotRecord; bytes: number; changedAtMs: number }> {
    const stored = await row(id);
    const isKept = keptStates.includes(stored.state);
    const facts = await archives.stat(id);
    const found = isKept ? await integrity.noteSize(stored, facts) : stored;
    if (facts !== null && isKept) return { found, ...facts };
    throw new AppError({ code: "not_found", userMessage: await whyMissing(id, isKept) });
  }

  async function whyMissing(id: string, isKept: boolean): Promise<string> {
    if (!isKept) return "This snapshot has no stored archive.";
    if (!(await mountCheck.isThere())) return missingStoreText;
    return `${id}.snap is missing from the archive folder. If you put it back, Snapkeep verifies it and uses it again.`;
  }

  /** The archive's data, with the facts for the headers of a download. @throws AppError `not_found`. */
  async function openArchive(id: string) {
    const { found, bytes, changedAtMs } = await kept(id);
    return {
      bytes,
      changedAtMs,
      sha256: found.archiveSha256 ?? "",
      fileName: found.fileName ?? `${id}.snap`,
      isRemoteOnly: isRemoteOnly(found),
      takenAt: found.takenAt,
      state: found.state,
      failureCode: found.failureCode,
      failureText: found.failureText,
      datacenter: found.datacenter,
      tokenAccessorId: found.tokenAccessorId,
      raftIndex: found.raftIndex === null ? null : Number(found.raftIndex),
      open: (range?: ByteRange) => archives.open(id, range),
    };
  }

  return {
    openArchive,

    /**
     * The same for sending it to a Consul server.
     * @param purpose `This archive can't be <purpose>.`
     * @throws AppError `archive_invalid` if it is damaged, `not_found` if it is missing.
     */
    async openIntact(id: string, purpose: "restored" | "used for a drill") {
      const archive = await openArchive(id);
      if (archive.state !== "corrupt") return archive;
      if (isMissing(archive))
        throw new AppError({
          code: "not_found",
          userMessage: `This archive is missing and can't be ${purpose}. ${archive.failureText}`,
        });
      throw new AppError({
        code: "archive_invalid",
        userMessage: `This archive is corrupt and can't be ${purpose}.`,
      });
    },

    /** For reading an archive's contents. @throws AppError `not_found`. */
    async stored(id: string): Promise<StoredArchive> {
      const { found } = await kept(id);
      return { id, store: archives, stateSha256: found.stateSha256 ?? "" };
    },

    /** The same for reading only the index. Doesn't check whether the archive still exists. */
    async storedUnseen(id: string): Promise<StoredArchive> {
      return { id, store: archives, stateSha256: (await row(id)).stateSha256 ?? "" };
    },

    /** The latest good archives of a datacenter, oldest first. */
    async goodOf(
      clusterId: string,
      datacenter: string,
      limit: number,
    ): Promise<{ archive: StoredArchive; takenAt: Date }[]> {
      const rows = await store.goodOf(clusterId, datacenter, limit);
      return rows.reverse().map(({ id, takenAt, stateSha256 }) => ({
        archive: { id, store: archives, stateSha256: stateSha256 ?? "" },
        takenAt,
      }));
    },

    /** Checks the archive before an operation that needs it. Call it outside of the transaction. */
    async checkArchive(id: string): Promise<void> {
      await kept(id).catch(() => undefined);
    },
  };
}
