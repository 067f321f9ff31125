import type { DeletionService } from "#core/backup/deletion/index.ts";
import type { Database } from "#core/engine/db/index.ts";
import type { ArchiveStore } from "#core/engine/storage/index.ts";
import { waitAtMost } from "#core/kernel/concurrency/wait-at-most.ts";
import { AppError, createNotFoundError, toAppError } from "#core/kernel/errors.ts";
import type { Logger } from "#core/kernel/logger.ts";
import type { Datacenter } from "#core/kernel/operations/scope.ts";
import type { SeenClock } from "#core/kernel/time/clock.ts";
import type { Reach } from "#core/platform/access/contract.ts";
import type { AuditService, AuditSubject } from "#core/platform/audit/index.ts";
import type { ClusterService } from "#core/platform/clusters/index.ts";
import { createJobs, type StartedBy } from "#core/platform/jobs/index.ts";
import { createIntegrityChecks } from "./checking/integrity.ts";
import { createMountCheck } from "./checking/mount-check.ts";
import { createUnlistedCounter } from "./checking/unlisted.ts";
import { isRemoteOnly, type SnapshotDetail, savesPerHourMax } from "./contract.ts";
import { createArchiveOpener } from "./downloading/open-archive.ts";
import { createRemoteArchives } from "./downloading/remote-archives.ts";
import { createSnapshotEdits } from "./edits.ts";
import { createSnapshotHistory } from "./history/history.ts";
import { toSnapshotDetail } from "./history/rows.ts";
import { createNewSnapshots } from "./new-snapshots.ts";
import { createSnapshotStore, type SnapshotRecord } from "./store.ts";
import { createSnapshotCleanup } from "./storing/crash-cleanup.ts";
import { createDiskSpace } from "./storing/disk-space.ts";
import { createSnapshotOutcomes } from "./storing/outcomes.ts";
import type { TransferTracker } from "./storing/transfer-progress.ts";
import { createEarlyCounts } from "./taking/early-counts.ts";
import type { FetchDeps } from "./taking/fetch.ts";
import type { TurnDeps } from "./taking/take-turn.ts";
import { createFoundArchiveImporter } from "./uploading/adopt.ts";
import type { LabelCheckDeps } from "./uploading/label-check.ts";

/** A missing copy fails sooner. A large one goes on loading, and its download joins it. */
const copyFailureWaitMs = 5_000;

type SnapshotServiceDeps = {
  db: Database;
  archives: ArchiveStore;
  deletion: Pick<DeletionService, "removeLocalArchive" | "removeSnapshot" | "removeUnlistedArchive">;
  clusters: ClusterService;
  audit: AuditService;
  clock: SeenClock;
  log: Logger;
  /** Identifies this process in its rows. */
  runner: string;
  timeouts: { firstByteMs: number; idleMs: number };
  /** The key for the fingerprints of secrets in the index of an archive's contents. */
  fingerprintKey: string;
  /** How much can be read per day to verify archives. */
  bytesPerDay: number;
  /** Whether a restore is running, which needs the processor and the disk. */
  isRestoring: () => Promise<boolean>;
  /** Whether an archive folder without any known archive is accepted as a new one. */
  mayBeNew: boolean;
  /** How many snapshots run at once. Others wait. */
  takesAtOnce: number;
  assertOwnServers: FetchDeps["assertOwnServers"];
  findOtherWriter: LabelCheckDeps["findOtherWriter"];
  isUnreachable: TurnDeps["isUnreachable"];
  /** A known problem of the database, or null. */
  getDatabaseFault: () => string | null;
  /** Only for tests. */
  checksEveryMs?: number;
};

export type SnapshotService = ReturnType<typeof createSnapshotService>;

/** Takes, stores and returns snapshots. The database has the official state; running jobs only have newer progress. */
export function createSnapshotService(deps: SnapshotServiceDeps) {
  const { audit, clock, db, log } = deps;
  const { bytesPerDay, checksEveryMs, deletion, fingerprintKey, isRestoring, getDatabaseFault } = deps;
  const store = createSnapshotStore(db);
  const remoteArchives = createRemoteArchives({
    archives: deps.archives,
    deletion,
    clock,
    store,
    isInTransaction: db.isInTransaction,
  });
  const { archives } = remoteArchives;
  const outcomes = createSnapshotOutcomes({ store, clock });
  const jobs = createJobs<TransferTracker>({
    audit,
    db,
    log,
    noun: "snapshot",
    stoppedText: "Snapkeep stopped before the snapshot was complete. Nothing was stored.",
  });
  const mountCheck = createMountCheck({
    archives: deps.archives,
    clock,
    log,
    store,
    mayBeNew: deps.mayBeNew,
  });
  const diskSpace = createDiskSpace({ archives, mountCheck, listLatestSizes: store.listLatestSizes, log });
  const integrity = createIntegrityChecks({
    fingerprintKey,
    bytesPerDay,
    isRestoring,
    checksEveryMs,
    clock,
    log,
    archives,
    localArchives: deps.archives,
    store,
    mountCheck,
    saveEnd: jobs.saveEnd,
    isInTransaction: db.isInTransaction,
  });
  const cleanup = createSnapshotCleanup({
    deletion,
    audit,
    log,
    store,
    archives,
    outcomes,
    mountCheck,
    saveEnd: jobs.saveEnd,
  });
  const earlyCounts = createEarlyCounts();
  const newSnapshots = createNewSnapshots({
    ...deps,
    store,
    archives,
    outcomes,
    jobs,
    mountCheck,
    earlyCounts,
  });

  const getLiveProgress = (id: string) => jobs.get(id)?.progress.getStatus() ?? null;

  async function requireRow(id: string): Promise<SnapshotRecord> {
    const snapshot = await store.find(id);
    if (snapshot === null) throw createNotFoundError("snapshot");
    return snapshot;
  }

  const loadSnapshotDetail = async (
    snapshot: SnapshotRecord,
    reach: Reach = null,
  ): Promise<SnapshotDetail> => ({
    ...toSnapshotDetail(
      snapshot,
      getLiveProgress(snapshot.id),
      await store.listDuplicateIds(snapshot, reach),
    ),
    ...remoteArchives.getLiveProgress(snapshot.id),
  });

  /** Verifies a possibly damaged archive and saves the result. */
  const recheckArchive = (id: string): Promise<void> =>
    integrity
      .verifyUnlessRunning(id)
      .catch((error: unknown) =>
        log.warn({ err: error, snapshotId: id }, "suspect archive could not be checked"),
      );
  const opening = createArchiveOpener({
    archives,
    store,
    mountCheck,
    integrity,
    requireRow,
    recheckArchive,
    log,
  });

  /** Downloads an archive that only exists as copies. `get` returns the progress. */
  async function downloadArchiveIfRemote(id: string): Promise<void> {
    if (isRemoteOnly(await requireRow(id))) await remoteArchives.downloadIfNeeded(id);
  }

  /**
   * Replaces a damaged or missing archive with a copy, and verifies it.
   * @throws AppError if no copy has its checksum. The existing file then stays.
   */
  async function repairArchive(id: string): Promise<void> {
    if (await remoteArchives.downloadIfNeeded(id, ({ state }) => state === "corrupt"))
      await integrity.verifyUnlessRunning(id);
  }

  return {
    ...createSnapshotHistory({
      getDatabaseFault,
      clock,
      store,
      diskSpace,
      requireRow,
      getLiveProgress,
      loadSnapshotDetail,
    }),
    ...newSnapshots,
    ...opening,
    ...createSnapshotEdits({ deletion, clock, store, mountCheck, requireRow, earlyCounts }),
    isIndexDue: store.isIndexDue,

    /**
     * A page never learns why the browser's download has failed, so this looks for the reason before the link is issued.
     * @throws AppError if the archive only exists as copies, and they turn out at once to be unusable.
     */
    async prepareDownload(id: string): Promise<void> {
      await opening.refreshArchiveState(id);
      // If that fails or takes long, the download is the damaged file, under a name that says so.
      if (await store.hasCopy(id)) await waitAtMost(repairArchive(id), copyFailureWaitMs);
      const download = downloadArchiveIfRemote(id);
      if (await waitAtMost(download, copyFailureWaitMs)) await download;
    },
    /** The record counts from a snapshot's outline. null: it has a summary, or this process made no outline of it. */
    getEarlyCounts: earlyCounts.get,

    /** @throws AppError `rate_limited` when this user or token has saved too many within an hour. */
    async assertUnderHourlySnapshotLimit(dc: Datacenter, by: StartedBy): Promise<void> {
      const since = new Date(clock.nowMs() - 3_600_000);
      const times = await store.listSaveTimesSince(dc, by, since, savesPerHourMax);
      const oldest = times.at(-1);
      if (times.length < savesPerHourMax || oldest === undefined) return;
      const waitS = Math.max(1, Math.ceil((oldest.getTime() - since.getTime()) / 1_000));
      throw new AppError(
        "rate_limited",
        `${by.name} took ${savesPerHourMax} snapshots of ${dc.datacenter} within an hour. Try again in ${waitS} s.`,
        { retryable: true, retryAfterS: waitS },
      );
    },

    repairArchive,

    /** Adds an archive to the history without moving it. */
    adopt: createFoundArchiveImporter({
      archives: deps.archives,
      fingerprintKey,
      clock,
      store,
      outcomes,
      saveEnd: jobs.saveEnd,
    }),
    setCopyReader: remoteArchives.setCopyReader,
    downloadArchiveIfRemote,
    /** Like `downloadArchiveIfRemote`, for a user's request: it writes the outcome to the audit log instead of throwing. */
    async downloadFromCopyWithAudit(id: string, subject: AuditSubject): Promise<void> {
      const end = await downloadArchiveIfRemote(id).then(
        () => ({ outcome: "ok" as const, text: "stored on the Snapkeep host" }),
        (error: unknown) => ({ outcome: "failed" as const, text: toAppError(error).userMessage }),
      );
      await jobs
        .saveEnd({ subject, ...end })
        .catch((error: unknown) =>
          log.error({ err: error, snapshotId: id }, "result of a download from a copy could not be saved"),
        );
    },
    /** Marks a remote-only snapshot as corrupt, because no usable copy of its archive is left. */
    markUnavailable: integrity.markUnavailable,

    /** Resolves when the current operation of this process on the snapshot has ended. */
    async waitUntilEnded(id: string): Promise<SnapshotDetail> {
      await jobs.get(id)?.done;
      return loadSnapshotDetail(await requireRow(id));
    },

    /** The number of archives here that aren't in the history. */
    countUnlistedArchives: createUnlistedCounter({ store, archives, clock }),
    readDiskFault: diskSpace.readFault,
    readBytesToFree: diskSpace.readBytesToFree,
    readMissingReserveBytes: diskSpace.readMissingReserveBytes,
    readNextArchivesBytes: diskSpace.readNextArchivesBytes,

    /** The free space on the archive disk, or null if unknown. */
    readFreeBytes: () => archives.readFreeBytes(),
    assertFits: diskSpace.assertFits,
    readDiskBytes: () => archives.readDiskBytes(),

    recheckArchive,

    async cleanUpAfterCrash() {
      await remoteArchives.cleanUpAfterCrash();
      return cleanup.cleanUpAfterCrash();
    },
    /** Tries failed deletions and cleanups again now. Runs every minute. */
    cleanUp: cleanup.runRound,

    /** Starts to monitor the stored archives. */
    start(): void {
      integrity.start();
      cleanup.start();
    },
    /** Ends all running operations with a reason, and waits until their rows are saved. */
    async stop(): Promise<void> {
      await Promise.all([jobs.stop(), integrity.stop(), cleanup.stop()]);
    },
  };
}
