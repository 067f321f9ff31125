import type { Readable } from "node:stream";
import type { CopyCondition, DeletionService } from "#core/backup/deletion/index.ts";
import type { OldDatabase } from "#core/backup/retention/index.ts";
import type { SnapshotService } from "#core/backup/snapshots/index.ts";
import { isRemoteOnly } from "#core/backup/snapshots/names.ts";
import { type Driver, encryptedSuffix, type StoredObject } from "#core/engine/storage/index.ts";
import { AppError, formatFullMessage, isAppError, toAppError } from "#core/kernel/errors.ts";
import type { Logger } from "#core/kernel/logger.ts";
import type { Clock } from "#core/kernel/time/clock.ts";
import { dayMs, minuteMs } from "#core/kernel/time/durations.ts";
import type { Drivers } from "../drivers.ts";
import { readEncryptionLimits } from "../encryption/unencrypted.ts";
import type { Locks } from "../expiry/locks.ts";
import type { OtherCopiesReader } from "../local-archives/copy-reader.ts";
import type { DestinationOwnership } from "../ownership/ownership.ts";
import type { CopyRecord, CopyStore, DestinationRecord } from "../store.ts";
import type { CopyChecks } from "../verification/checks.ts";
import { findHiddenVersion } from "../verification/hidden-version.ts";
import { removeReplacedObjects, writeAndVerifyCopy } from "./transfer.ts";

/** The last delay repeats, so an unreachable destination is tried twice a day for as long as it takes. */
const retryDelaysMs = [1, 5, 15, 60, 360, 720].map((minutes) => minutes * minuteMs);
/** After this many failures, a file that is there but can't be read is recorded as unreadable. */
const failedReadsMax = 3;

type CopyWriterDeps = {
  store: CopyStore;
  drivers: Pick<Drivers, "isEncrypted">;
  ownership: Pick<DestinationOwnership, "refreshHoldReason">;
  deletion: Pick<
    DeletionService,
    "verifyAndRememberCopy" | "removeReplacedVersion" | "removeUnencryptedObject"
  >;
  snapshots: Pick<
    SnapshotService,
    "addChangeGuard" | "get" | "openArchive" | "recheckArchive" | "refreshArchiveState"
  >;
  oldDatabase: Pick<OldDatabase, "readOpenFinding">;
  clock: Clock;
  log: Logger;
};
/** `objectName` is only set if the file was written now, and not if an existing one was verified. */
type VerifiedCopy = StoredObject & { objectName?: string; copiedAt: Date };
/** Passes the bytes of an archive to `put`. */
type ArchiveSource = (put: (bytes: Readable) => Promise<void>) => Promise<void>;

const createVersionSource =
  (driver: Driver, name: string, version: string | null): ArchiveSource =>
  async (put) => {
    const bytes = await driver.open(name, version);
    if (bytes === null) throw new AppError("storage_failed", "The copy is missing.");
    await put(bytes);
  };

/** Turns waiting copies into good ones. A file that is already there is read instead of written again. */
export function createCopyWriter(
  deps: CopyWriterDeps & { checks: CopyChecks; locks: Locks; fromCopies: OtherCopiesReader },
) {
  const { store, drivers, ownership, deletion, snapshots, checks, locks, clock, log } = deps;
  const getNow = (): Date => new Date(clock.nowMs());
  /** The name of the destination that each snapshot is being copied to. */
  const destinationBySnapshot = new Map<string, string>();
  snapshots.addChangeGuard(async (id) => {
    const name = destinationBySnapshot.get(id);
    return name === undefined ? null : `It is currently being copied to ${name}. Try again in a moment.`;
  });
  const findSnapshot = ({ snapshotId }: CopyRecord) =>
    snapshots.get(snapshotId).catch((error: unknown) => {
      if (isAppError(error, "not_found")) return null;
      throw error;
    });

  async function noteFailureAndScheduleRetry(
    { id, name }: DestinationRecord,
    driver: Driver,
    copy: CopyRecord,
    failure: AppError,
  ): Promise<void> {
    const { userMessage: text, said } = failure;
    const waiting = { state: "waiting", text, said } as const;
    // The transfer was cancelled, which doesn't count as a failure of the destination.
    if (driver.signal.aborted) return void (await store.update(copy.id, { ...waiting, nextTryAt: getNow() }));
    log.warn(
      { snapshotId: copy.snapshotId, destination: name, reason: formatFullMessage(failure) },
      "copy failed",
    );
    const waitMs = retryDelaysMs[Math.min(copy.attempts, retryDelaysMs.length - 1)] ?? dayMs;
    const nextTryAt = new Date(clock.nowMs() + waitMs);
    await store.update(copy.id, { ...waiting, attempts: copy.attempts + 1, nextTryAt });
    await store.noteFailing(id, getNow(), formatFullMessage(failure));
  }

  /**
   * Reads the first of these that exists: the recorded version, the current one, and one that a deletion has hidden.
   * A bucket that was restored or replicated has the file, but not the recorded version.
   */
  async function verifyExistingFile(
    driver: Driver,
    copy: CopyRecord,
  ): Promise<{ condition: CopyCondition | AppError; version: string | null }> {
    const readVersion = async (version: string | null) => ({
      version,
      condition: await deletion
        .verifyAndRememberCopy(driver, { ...copy, version })
        .catch((error: unknown) => {
          if (copy.attempts + 1 < failedReadsMax || copy.copiedAt === null || driver.signal.aborted)
            throw error;
          return toAppError(error);
        }),
    });
    const recorded = await readVersion(copy.version);
    const current =
      recorded.condition === "gone" && copy.version !== null ? await readVersion(null) : recorded;
    if (current.condition !== "gone" || copy.isFound) return current;
    const hiddenVersion = await findHiddenVersion(driver, copy.objectName);
    return hiddenVersion === null ? current : readVersion(hiddenVersion);
  }

  async function putLocalArchive(snapshotId: string, put: Parameters<ArchiveSource>[0]): Promise<void> {
    await put(await (await snapshots.openArchive(snapshotId)).open()).catch(async (error: unknown) => {
      // Either of the two files can be the damaged one.
      if (isAppError(error) && error.reason === "copy_differs") await snapshots.recheckArchive(snapshotId);
      throw error;
    });
  }

  /** @returns null if the copy isn't good, and nothing can replace it. */
  async function verifyOrWriteCopy(
    destination: DestinationRecord,
    driver: Driver,
    copy: CopyRecord,
  ): Promise<VerifiedCopy | null> {
    // The archive may have been deleted since it was last checked.
    await snapshots.refreshArchiveState(copy.snapshotId);
    const snapshot = await findSnapshot(copy);
    // The file of another program or installation is only read.
    const canWrite = snapshot !== null && snapshot.state !== "corrupt" && !copy.isFound;
    const isLocal = canWrite && !isRemoteOnly(snapshot);
    const streamFromArchiveOrCopy: ArchiveSource = async (put) =>
      isLocal ? putLocalArchive(copy.snapshotId, put) : deps.fromCopies(copy.snapshotId, put, copy.id);
    const needsEncryption = async (): Promise<boolean> =>
      drivers.isEncrypted(destination) && store.canBeEncrypted(copy.id, await readEncryptionLimits(deps));
    if (isLocal && (copy.copiedAt === null || (await needsEncryption())))
      return writeCopy(destination, driver, copy, streamFromArchiveOrCopy);
    const { condition, version } = await verifyExistingFile(driver, copy);
    if (condition === "good") {
      const lock = await locks.readLockColumns(driver, { ...copy, version });
      return { version, lockedUntil: null, copiedAt: copy.copiedAt ?? getNow(), ...lock };
    }
    if (condition === "hidden") {
      // Saved first, so that downloads can use the hidden version even if the write fails.
      await store.update(copy.id, { version });
      return writeCopy(
        destination,
        driver,
        { ...copy, version },
        createVersionSource(driver, copy.objectName, version),
      );
    }
    // A read error doesn't prove that the file is bad, so it is no reason to overwrite it.
    const isKnownBad = typeof condition === "string";
    if (isKnownBad && canWrite && (isLocal || (await checks.mayHaveOtherCopy(copy))))
      return writeCopy(destination, driver, copy, streamFromArchiveOrCopy);
    if (snapshot === null && copy.copiedAt === null) await store.remove(copy.id);
    else await checks.markCopyBadAndSnapshotIfLast({ ...copy, state: "copying" }, condition);
    return null;
  }

  async function writeCopy(
    destination: DestinationRecord,
    driver: Driver,
    row: CopyRecord,
    from: ArchiveSource,
  ) {
    const mustEncrypt = drivers.isEncrypted(destination) && !row.objectName.endsWith(encryptedSuffix);
    const copy = mustEncrypt ? { ...row, objectName: `${row.objectName}${encryptedSuffix}` } : row;
    const options = await locks.planInitialLock(destination, copy);
    let stored: StoredObject = { version: null, lockedUntil: null };
    const writeAndVerify = async (source: Readable): Promise<void> => {
      stored = await writeAndVerifyCopy(deletion, driver, copy, source, options);
    };
    await from(writeAndVerify);
    await removeReplacedObjects(deletion, driver, copy, stored);
    const lock =
      stored.lockedUntil === null ? {} : await locks.readLockColumns(driver, { ...copy, ...stored });
    return { ...stored, ...lock, objectName: copy.objectName, copiedAt: getNow() };
  }

  return {
    noteFailureAndScheduleRetry,
    /** @returns whether the destination worked. */
    async processWaitingCopy(
      destination: DestinationRecord,
      driver: Driver,
      copy: CopyRecord,
    ): Promise<boolean> {
      const { id, snapshotId } = copy;
      destinationBySnapshot.set(snapshotId, destination.name);
      try {
        await store.update(id, { state: "copying" });
        const verified = await verifyOrWriteCopy(destination, driver, copy);
        if (verified === null) return true;
        // If the disk was unmounted since the last check, this copy went into the empty mount point.
        const isFolder = destination.kind === "folder";
        const holdReason = isFolder
          ? await ownership.refreshHoldReason(destination, driver, { atOnce: true })
          : null;
        if (holdReason !== null) {
          const wasJustWritten = verified.objectName === copy.objectName;
          await store.update(id, {
            state: "waiting",
            text: holdReason,
            ...(wasJustWritten && { copiedAt: null }),
          });
          return false;
        }
        await store.update(id, {
          state: "good",
          attempts: 0,
          nextTryAt: null,
          ...verified,
          checkedAt: getNow(),
          text: null,
        });
        await store.clearFailing(destination.id);
        log.info({ snapshotId, destination: destination.name }, "copy stored and verified");
        return true;
      } catch (error) {
        await noteFailureAndScheduleRetry(destination, driver, copy, toAppError(error));
        return false;
      } finally {
        destinationBySnapshot.delete(snapshotId);
      }
    },
  };
}
