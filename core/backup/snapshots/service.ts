import type { Readable } from "node:stream";
import type { z } from "zod";
import type { Deletion } from "#core/backup/deletion/index.ts";
import type { Database, Tx } from "#core/engine/db/index.ts";
import type { ArchiveStore } from "#core/engine/storage/index.ts";
import { createChangeGuards } from "#core/kernel/change-guards.ts";
import type { SeenClock } from "#core/kernel/clock.ts";
import { AppError, noSuch, toAppError } from "#core/kernel/errors.ts";
import type { Logger } from "#core/kernel/logger.ts";
import { type Datacenter, keyOf, type Scope } from "#core/kernel/permission.ts";
import type { Reach } from "#core/platform/access/contract.ts";
import type { AuditService, AuditSubject } from "#core/platform/audit/index.ts";
import type { ClusterService } from "#core/platform/clusters/index.ts";
import { createJobs, type StartedBy } from "#core/platform/jobs/index.ts";
import { createAdopter } from "./adopt.ts";
import {
  type ChartsInput,
  keptStates,
  type listInput,
  type SnapshotDetail,
  type SnapshotPage,
  type SnapshotStatus,
  type SnapshotSummary,
  savesPerHourMax,
} from "./contract.ts";
import { cleanUpSnapshots } from "./crash-cleanup.ts";
import { createDiskSpace } from "./disk-space.ts";
import { createIntegrity } from "./integrity.ts";
import { createMountCheck } from "./mount-check.ts";
import { asLocal, isRemoteOnly } from "./names.ts";
import { createNewSnapshots } from "./new-snapshots.ts";
import { createOpening } from "./opening.ts";
import { createOutcomes } from "./outcomes.ts";
import { createRemoteArchives } from "./remote-archives.ts";
import { type RecordChanges, toSnapshotDetail, toSnapshotRow } from "./rows.ts";
import { createSnapshotStore, pinnedUntil, type SnapshotRecord } from "./store.ts";
import { chartsOf, readLatest, summarize, withSlack } from "./summary.ts";
import type { TransferProgress } from "./transfer-progress.ts";
import { createUnlistedCounter } from "./unlisted.ts";

export type SnapshotServiceDeps = {
  db: Database;
  archives: ArchiveStore;
  deletion: Pick<Deletion, "leaveTo" | "removeSnapshot" | "removeStray">;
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
  /** Whether an archive folder without any known archive is accepted as a new one. */
  mayBeNew: boolean;
  /** How many snapshots run at once. Others wait. */
  takesAtOnce: number;
  /** A known problem of the database, or null. */
  recordsFault: () => string | null;
  /** Only for tests. */
  checksEveryMs?: number | undefined;
};

export type SnapshotService = ReturnType<typeof createSnapshotService>;
type DrillColumns = Required<
  Pick<SnapshotRecord, "drillId" | "drillState" | "drilledAt" | "drillMs" | "drillConsulVersion">
>;

/** Takes, stores and returns snapshots. The database has the official state; running jobs only have newer progress. */
export function createSnapshotService(deps: SnapshotServiceDeps) {
  const { db, clock, log } = deps;
  const store = createSnapshotStore(db);
  const remoteArchives = createRemoteArchives({ ...deps, store, isInTransaction: db.isInTransaction });
  const { archives } = remoteArchives;
  const outcomes = createOutcomes({ store, clock });
  const jobs = createJobs<TransferProgress>({
    ...deps,
    noun: "snapshot",
    stoppedText: "Snapkeep stopped before the snapshot was complete. Nothing was stored.",
  });
  const mountCheck = createMountCheck({ ...deps, store, mayBeNew: deps.mayBeNew });
  const diskSpace = createDiskSpace({ archives, mountCheck, largestOfLatest: store.largestOfLatest, log });
  const integrity = createIntegrity({
    ...deps,
    archives,
    store,
    mountCheck,
    settle: jobs.settle,
    isInTransaction: db.isInTransaction,
  });
  const incoming = createNewSnapshots({ ...deps, store, archives, outcomes, jobs, mountCheck });

  const { addChangeGuard, assertFree } = createChangeGuards();

  const progressOf = (id: string) => jobs.get(id)?.progress.now() ?? null;

  async function row(id: string): Promise<SnapshotRecord> {
    const found = await store.find(id);
    if (found === null) throw noSuch("snapshot");
    return found;
  }

  const detailOf = async (found: SnapshotRecord, reach: Reach = null): Promise<SnapshotDetail> => ({
    ...toSnapshotDetail(found, progressOf(found.id), await store.copiesOf(found, reach)),
    ...remoteArchives.progressOf(found.id),
  });

  const opening = createOpening({ archives, store, mountCheck, integrity, row });

  /** Downloads an archive that only exists as copies. `get` returns the progress. */
  async function fetch(id: string): Promise<void> {
    if (isRemoteOnly(await row(id))) await remoteArchives.bringHere(id);
  }

  return {
    /** @param reach where the caller can read; null: everywhere. */
    async page(input: z.output<typeof listInput>, reach: Reach = null): Promise<SnapshotPage> {
      const found = await store.page(input, reach);
      return { ...found, rows: found.rows.map((found) => toSnapshotRow(found, progressOf(found.id))) };
    },
    get: async (id: string, reach?: Reach): Promise<SnapshotDetail> => detailOf(await row(id), reach),
    /** The datacenter of a snapshot. @throws AppError `not_found`. */
    async scopeOf(id: string): Promise<Scope> {
      const scope = await store.scopeOf(id);
      if (scope === null) throw noSuch("snapshot");
      return scope;
    },
    /** Datacenters with at least one snapshot attempt. */
    datacenters: () => store.datacenters(null),
    /** Datacenters that a good snapshot was taken of here. */
    takenDatacenters: () => store.takenDatacenters(),
    async summary(
      reach: Reach = null,
      { history = true } = {},
    ): Promise<Omit<SnapshotSummary, "proxyFault">> {
      const summary = await summarize(store, clock.nowMs(), reach, history);
      const sizes = summary.datacenters.map(({ lastGood }) => lastGood?.archiveBytes ?? 0);
      return { ...summary, store: await diskSpace.state(sizes), recordsFault: deps.recordsFault() };
    },
    async status(reach: Reach): Promise<SnapshotStatus> {
      const recent = await store.recent(reach, new Date(clock.nowMs()));
      return {
        ...(await store.storedIn(reach)),
        freeBytes: (await diskSpace.state([])).freeBytes,
        recent: recent.map((found) => toSnapshotRow(found, progressOf(found.id))),
      };
    },
    charts: (reach: Reach, filter: ChartsInput) => chartsOf(store, clock.nowMs(), reach, filter),
    async latest(sizesMost: number) {
      const latest = await readLatest(store, clock.nowMs(), sizesMost);
      const sizes = [...latest.good.values()].map(({ archiveBytes }) => archiveBytes ?? 0);
      return { ...latest, store: await diskSpace.state(sizes), recordsFault: deps.recordsFault() };
    },
    lastGood: (datacenters: readonly Datacenter[]) => store.lastGood(datacenters, withSlack(clock.nowMs())),
    lastAttempts: (datacenters: readonly Datacenter[]) =>
      store.lastAttempts(datacenters, withSlack(clock.nowMs())),

    ...incoming,
    ...opening,
    addChangeGuard,

    /** @throws AppError `rate_limited` when this user or token has saved too many within an hour. */
    async assertMaySave(dc: Datacenter, by: StartedBy): Promise<void> {
      const since = new Date(clock.nowMs() - 3_600_000);
      const times = await store.savedSince(dc, by, since, savesPerHourMax);
      const oldest = times.at(-1);
      if (times.length < savesPerHourMax || oldest === undefined) return;
      const waitS = Math.max(1, Math.ceil((oldest.getTime() - since.getTime()) / 1_000));
      throw new AppError({
        code: "rate_limited",
        userMessage: `${by.name} took ${savesPerHourMax} snapshots of ${dc.datacenter} within an hour. Try again in ${waitS} s.`,
        retryable: true,
        retryAfterS: waitS,
      });
    },

    /** @param until when it is automatically unpinned; null: never. */
    async setPinned(id: string, pinned: boolean, until: Date | null, tx: Tx): Promise<void> {
      if (!pinned) await assertFree(id);
      const done = await store.updateIf(
        id,
        ["taking", "uploading", ...keptStates],
        { pinned, ...pinnedUntil(until, clock) },
        tx,
      );
      if (!done) throw new AppError({ code: "conflict", userMessage: "There is no archive to pin." });
    },

    setNote: (id: string, note: string, tx: Tx) => store.update(id, { note }, tx),

    /**
     * Marks the row as `deleting` before the archive is removed. After a crash in between, the next start finishes the
     * deletion, and no row is left without an archive.
     * @throws AppError `conflict` if it is pinned or in progress.
     */
    async remove(id: string): Promise<void> {
      const found = await row(id);
      if (found.pinned)
        throw new AppError({
          code: "conflict",
          userMessage: "This snapshot is pinned. Unpin it first.",
        });
      await assertFree(id);
      // Otherwise, the row would be deleted, and the archive would return with the folder.
      await mountCheck.assertThere(0);
      if (!(await store.markDeleting(id))) {
        throw new AppError({
          code: "conflict",
          userMessage: "The snapshot was pinned in the meantime or is still running. Nothing was deleted.",
        });
      }
      await deps.deletion.removeSnapshot(id);
    },

    /** Saves the result of a drill. Does nothing if the snapshot was deleted in the meantime. */
    setDrill: (id: string, drill: DrillColumns, tx: Tx) => store.updateIf(id, [...keptStates], drill, tx),

    /** Writes down that a live datacenter was found to hold this archive after a restore. */
    setRestored: (id: string, restoredBy: string, restoredAt: Date, tx: Tx) =>
      store.updateIf(id, [...keptStates], { restoredBy, restoredAt }, tx),

    /** Saves the changes since the previous good snapshot. */
    setRecordChanges: (id: string, changes: RecordChanges, tx: Tx) =>
      store.updateIf(id, [...keptStates], { recordChangesJson: JSON.stringify(changes) }, tx),

    /** The latest good snapshot of a datacenter, from any source. */
    newestVerified: async (clusterId: string, datacenter: string): Promise<string | null> =>
      (await store.newestVerified(clusterId, datacenter, new Date(clock.nowMs())))?.id ?? null,

    keptOf: store.keptOf,
    keptDatacenters: store.keptDatacenters,
    /** The latest finished attempt to take a snapshot. */
    async newestAttempt(dc: Datacenter) {
      const found = (await store.lastAttempts([dc], new Date(clock.nowMs()))).get(keyOf(dc));
      return found === undefined ? null : { ...found, takenAt: new Date(found.takenAt) };
    },
    newestFileAt: store.newestFileAt,
    lastProven: store.lastProven,
    runningAnywhere: store.runningAnywhere,
    pinsThatEnded: () => store.pinsThatEnded(new Date(clock.nowMs()), new Date(clock.seenMs())),

    /** The snapshot of a request, or null if it was never created. */
    async takenBy(requestId: string): Promise<SnapshotDetail | null> {
      const found = await store.findByRequest(requestId);
      return found === null ? null : detailOf(found);
    },

    /**
     * Replaces a damaged or missing archive and verifies it.
     * @throws AppError if the data differs. The existing file then stays.
     */
    async replaceArchive(id: string, source: Readable): Promise<void> {
      await remoteArchives.write(id, source, () => undefined);
      await store.updateIf(id, [...keptStates], asLocal);
      await integrity.check(id);
    },

    /** Adds an archive to the history without moving it. */
    adopt: createAdopter({ ...deps, store, outcomes, settle: jobs.settle }),
    fetchWith: remoteArchives.fetchWith,
    fetch,
    /** The same for a user, with an outcome in the audit log. */
    async fetchFor(id: string, subject: AuditSubject): Promise<void> {
      const end = await fetch(id).then(
        () => ({ outcome: "ok" as const, text: "stored on the Snapkeep host" }),
        (error: unknown) => ({ outcome: "failed" as const, text: toAppError(error).userMessage }),
      );
      await jobs
        .settle({ subject, ...end })
        .catch((error: unknown) =>
          log.error({ err: error, snapshotId: id }, "result of a download from a copy could not be saved"),
        );
    },
    /**
     * Removes a local archive with a verified copy. Opening it downloads it again.
     * @throws AppError `conflict` while it is in use.
     */
    async leaveTo(copy: { id: string; snapshotId: string }): Promise<boolean> {
      await assertFree(copy.snapshotId);
      return deps.deletion.leaveTo(copy);
    },
    /** Marks an archive that no copy has any more. */
    markUnavailable: integrity.markUnavailable,

    /** Resolves when the current operation of this process on the snapshot has ended. */
    async ended(id: string): Promise<SnapshotDetail> {
      await jobs.get(id)?.done;
      return detailOf(await row(id));
    },

    /** The number of archives here that aren't in the history. */
    unlisted: createUnlistedCounter({ store, archives, clock }),
    storeFault: diskSpace.fault,
    missingBytes: diskSpace.missingBytes,

    /** The free space on the archive disk, or null if unknown. */
    freeBytes: () => archives.freeBytes(),
    assertFits: diskSpace.assertFits,
    diskBytes: () => archives.diskBytes(),

    /** The size and duration of a datacenter's last stored snapshot, as an estimate for the next one. */
    async lastOf(clusterId: string, datacenter: string) {
      const found = await store.lastKept(clusterId, datacenter);
      const bytes = found?.archiveBytes ?? null;
      return { bytes: bytes === null ? null : Number(bytes), ms: found?.durationMs ?? null };
    },

    runningIn: (clusterId: string, datacenter: string) => store.runningIn(clusterId, datacenter),

    /** Verifies a possibly damaged archive and saves the result. */
    recheckArchive: (id: string): Promise<void> =>
      integrity
        .check(id)
        .catch((error: unknown) =>
          log.warn({ err: error, snapshotId: id }, "suspect archive could not be checked"),
        ),

    async cleanUpAfterCrash() {
      await remoteArchives.cleanUpAfterCrash();
      return cleanUpSnapshots({ ...deps, store, archives, outcomes, mountCheck, settle: jobs.settle });
    },

    /** Starts to monitor the stored archives. */
    start: () => integrity.start(),
    /** Ends all running operations with a reason, and waits until their rows are saved. */
    async stop(): Promise<void> {
      await Promise.all([jobs.stop(), integrity.stop()]);
    },
  };
}
