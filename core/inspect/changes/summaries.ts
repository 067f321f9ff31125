import type { SnapshotService } from "#core/backup/snapshots/index.ts";
import { isRemoteOnly } from "#core/backup/snapshots/names.ts";
import {
  type ChangeSummary,
  countLastingRecords,
  summarizeChanges,
  toFolderCountName,
} from "#core/engine/archive/changes/index.ts";
import type { Database } from "#core/engine/db/index.ts";
import type { ContentsService } from "#core/inspect/contents/index.ts";
import { createTurns } from "#core/kernel/concurrency/turns.ts";
import type { Logger } from "#core/kernel/logger.ts";
import { type Datacenter, toScopeKey } from "#core/kernel/operations/scope.ts";
import { createRounds } from "#core/kernel/rounds.ts";
import { getExpiryCutoff, type SeenClock } from "#core/kernel/time/clock.ts";
import { dayMs } from "#core/kernel/time/durations.ts";
import { noteFailure } from "#core/kernel/workers/round-state.ts";
import type { ClusterService, HealthMonitor } from "#core/platform/clusters/index.ts";
import { toWatchedPrefixes } from "./names.ts";
import { sumChanges, toKindsJson } from "./rows.ts";
import { lessonKeptMs } from "./rule/ages.ts";
import { getUsualPeriod } from "./rule/counts.ts";
import { createSnapshotSequence } from "./snapshot-sequence.ts";
import type { ChangeStore, UncomparedSnapshot } from "./store.ts";

const checkEveryMs = 15_000;
/** A summary stays after its snapshot is deleted, like the retention history. */
const keptMs = 400 * dayMs;
/** After this many, search for the newest ones again, so that a new snapshot doesn't wait for all older ones. */
const batchSize = 20;
/** When to retry an unreadable index, because its archive folder may be available again. */
const retryAfterMs = 3_600_000;
const searchAgainMs = 60_000;
const emptySummary: ChangeSummary = {
  kinds: [],
  mostlyIn: [],
  removedFrom: [],
  groups: [],
};

type SummariesDeps = {
  db: Database;
  store: ChangeStore;
  contents: Pick<ContentsService, "openForSinglePass">;
  snapshots: Pick<SnapshotService, "get" | "setRecordChanges">;
  clusters: Pick<ClusterService, "get" | "list">;
  health: HealthMonitor;
  /** Searches the new snapshots of a datacenter for losses. */
  searchLosses: (dc: Datacenter) => Promise<unknown>;
  /** Called for every new snapshot by Snapkeep after it was compared. */
  onNew: (id: string) => Promise<void>;
  /** How much can be read per day to create missing indexes that aren't due. */
  bytesPerDay: number;
  restoringDatacenters: () => Promise<ReadonlySet<string>>;
  clock: SeenClock;
  log: Logger;
};

/** Compares every good snapshot with the previous one, wherever it came from, newest first and one at a time. */
export function createSummaryWorker(deps: SummariesDeps) {
  const { db, store, contents, snapshots, clusters, bytesPerDay, clock, log } = deps;
  const stopping = new AbortController();
  /** Snapshots whose index could not be read, and when to try again. */
  const unreadable = new Map<string, number>();
  /** Datacenters whose search for losses has failed, by `toScopeKey`, and when to try again. */
  const unsearched = new Map<string, { dc: Datacenter; againAtMs: number }>();
  /** The earliest time to create the next missing index. */
  let nextIndexCreationMs = 0;
  const turns = createTurns();
  let hasChanges = true;

  /** null: the index is missing, and it can't be created yet. */
  async function openOrCreateIndex(id: string) {
    const existingIndex = await contents.openForSinglePass(id, null);
    if (existingIndex !== null) return existingIndex;
    const snapshot = await snapshots.get(id);
    // Only the search for losses is worth the download of a whole archive.
    if (isRemoteOnly(snapshot)) return null;
    if (bytesPerDay <= 0 || clock.monotonicMs() < nextIndexCreationMs) return null;
    // The unused allowance of the last hour can still be used.
    const fromMs = Math.max(nextIndexCreationMs, clock.monotonicMs() - retryAfterMs);
    nextIndexCreationMs = fromMs + ((snapshot.archiveBytes ?? 0) / bytesPerDay) * dayMs;
    return contents.openForSinglePass(id, stopping.signal);
  }

  const { isOutOfSequence, findPreviousSnapshot } = createSnapshotSequence(deps);

  /**
   * The latest snapshot that is a day older than the previous one, or else the oldest. So there is a whole day of writes to
   * learn from, also after a weekend without snapshots. null: it has no index that can be used.
   */
  async function openDayOldIndex(snapshot: UncomparedSnapshot, previousAt: Date) {
    const takenAt = new Date(previousAt.getTime() - dayMs);
    const dayOld =
      (await findPreviousSnapshot({ ...snapshot, takenAt })) ?? (await store.findOldestGood(snapshot));
    if (dayOld === null || (await isOutOfSequence(dayOld.id))) return null;
    return contents.openForSinglePass(dayOld.id, null).catch(() => null);
  }

  /** @returns false: an index isn't there. */
  async function compareAndSaveSummary(snapshot: UncomparedSnapshot): Promise<boolean> {
    if (await isOutOfSequence(snapshot.id)) {
      await db.transaction((tx) =>
        snapshots.setRecordChanges(snapshot.id, { ...sumChanges([]), isFirst: true }, tx),
      );
      return true;
    }
    const earlier = await findPreviousSnapshot(snapshot);
    const after = await openOrCreateIndex(snapshot.id);
    const before = earlier === null ? null : await openOrCreateIndex(earlier.id);
    if (after === null) return false;
    // After a restore of Snapkeep, the earlier index is gone. The counts still say what is usual.
    const isCompared = before !== null || earlier === null;
    const { kinds, mostlyIn, removedFrom, groups } = isCompared
      ? await summarizeChanges(
          before,
          after,
          "values",
          earlier && ((await openDayOldIndex(snapshot, earlier.takenAt)) ?? before),
        )
      : emptySummary;
    const { mode, state, archiveBytes } = await snapshots.get(snapshot.id);
    const cluster = await clusters.get(snapshot.clusterId).catch(() => null);
    const counts = await countLastingRecords(after, toWatchedPrefixes(cluster?.watchedFolders ?? []));
    const isTaken = mode !== "file" && state === "verified";
    const isLatest = isTaken && (await store.isLatestTaken(snapshot, new Date(clock.nowMs())));
    const isNew = isTaken && (await store.find(snapshot.id)) === null;
    if (!isCompared && !isNew) return false;
    const row = {
      ...snapshot,
      countsJson: JSON.stringify(counts),
      archiveBytes,
      isTaken,
      // A period that wasn't checked stays so when its earlier snapshot is gone.
      beforeId: earlier?.id ?? (await store.findUncomparedPredecessorId(snapshot)),
      beforeAt: isCompared ? (earlier?.takenAt ?? null) : null,
      kindsJson: toKindsJson(kinds),
      mostlyInJson: JSON.stringify(mostlyIn),
      removedFromJson: JSON.stringify(removedFrom),
      writesJson: JSON.stringify({ groups }),
    };
    const totals = { ...sumChanges(kinds), isFirst: before === null };
    await db.transaction(async (tx) => {
      await store.put(row, tx);
      if (!isCompared) return;
      await snapshots.setRecordChanges(snapshot.id, totals, tx);
      await store.markNextForNewComparison(snapshot, tx);
    });
    if (isNew && isLatest && isCompared) await deps.onNew(snapshot.id);
    return isCompared;
  }

  /** Runs one comparison at a time, for all callers. */
  function compareAllInTurn(): Promise<void> {
    return turns.inTurn(compareAllAndSearchLosses);
  }

  /** A newly watched folder is compared with its earlier contents. */
  async function markWatchedFoldersForRecount(): Promise<void> {
    const { since } = getUsualPeriod(new Date(clock.nowMs()));
    for (const { id, watchedFolders } of await clusters.list())
      if (watchedFolders.length > 0)
        await store.markForRecount(id, toWatchedPrefixes(watchedFolders).map(toFolderCountName), since);
  }

  async function compareAllAndSearchLosses(): Promise<void> {
    await store.markDamagedForNewComparison();
    await markWatchedFoldersForRecount();
    for (;;) {
      const nowMs = clock.monotonicMs();
      for (const [id, untilMs] of unreadable) if (untilMs <= nowMs) unreadable.delete(id);
      const dueSnapshots = (await store.listUncompared(batchSize + unreadable.size)).filter(
        ({ id }) => !unreadable.has(id),
      );
      if (dueSnapshots.length === 0 || stopping.signal.aborted) return;
      for (const snapshot of dueSnapshots.slice(0, batchSize)) {
        if (stopping.signal.aborted) return;
        // This comes first, so that a request to retry also counts if it comes during the attempt.
        unreadable.set(snapshot.id, clock.monotonicMs() + retryAfterMs);
        const isDone = await compareAndSaveSummary(snapshot).catch((error: unknown) => {
          log.info(
            { err: error, snapshotId: snapshot.id },
            "snapshot could not be compared with the one before it",
          );
          return false;
        });
        if (isDone) unreadable.delete(snapshot.id);
        else if (unreadable.has(snapshot.id) && nextIndexCreationMs > nowMs)
          unreadable.set(snapshot.id, nextIndexCreationMs);
      }
      for (const dc of new Map(
        dueSnapshots.slice(0, batchSize).map((snapshot) => [toScopeKey(snapshot), snapshot]),
      ).values())
        await searchForLosses(dc);
    }
  }

  async function searchForLosses(dc: Datacenter): Promise<void> {
    try {
      await deps.searchLosses(dc);
      unsearched.delete(toScopeKey(dc));
    } catch (error) {
      unsearched.set(toScopeKey(dc), { dc, againAtMs: clock.monotonicMs() + searchAgainMs });
      log.warn({ err: error, datacenter: dc.datacenter }, "snapshots could not be searched for losses");
    }
  }

  /** New indexes would slow down a running restore. But a loss in another datacenter can't wait for its end. */
  async function areAllDueDatacentersRestoring(): Promise<boolean> {
    const restoring = await deps.restoringDatacenters();
    if (restoring.size === 0) return false;
    const dueSnapshots = await store.listUncompared(batchSize + unreadable.size);
    return dueSnapshots.every(
      (snapshot) => unreadable.has(snapshot.id) || restoring.has(toScopeKey(snapshot)),
    );
  }

  async function runRound(): Promise<void> {
    for (const { dc, againAtMs } of unsearched.values())
      if (againAtMs <= clock.monotonicMs()) await searchForLosses(dc);
    if (unsearched.size > 0) noteFailure();
    // `snapkeep import` writes from another process, so only the database shows its snapshots.
    if (!hasChanges && unreadable.size === 0 && (await store.listUncompared(1)).length === 0) return;
    if (await areAllDueDatacentersRestoring()) return;
    hasChanges = false;
    await compareAllInTurn().catch((error: unknown) => {
      hasChanges = true;
      throw error;
    });
    await store.removeBefore(getExpiryCutoff(clock, keptMs));
    await store.removeAgesBefore(getExpiryCutoff(clock, lessonKeptMs));
  }

  const rounds = createRounds(runRound, {
    name: "summaries",
    firstAfterMs: 0,
    everyMs: checkEveryMs,
    log,
    failure: "snapshots could not be compared",
  });
  return {
    /** Something about snapshots was written. */
    onChange(): void {
      hasChanges = true;
    },
    /** An index that was missing may be there now. */
    retryUnreadable(): void {
      unreadable.clear();
      hasChanges = true;
    },
    /** The same for the summary of one snapshot. */
    retry(snapshotId: string): void {
      if (unreadable.delete(snapshotId)) hasChanges = true;
    },
    compareAllInTurn,
    start: rounds.start,
    stop(): Promise<void> {
      stopping.abort();
      return rounds.stop();
    },
  };
}
