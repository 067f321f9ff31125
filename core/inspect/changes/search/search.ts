import { ContentsIndexError } from "#core/engine/archive/contents-index/index.ts";
import { createTurns } from "#core/kernel/concurrency/turns.ts";
import type { Logger } from "#core/kernel/logger.ts";
import { type Datacenter, toScopeKey } from "#core/kernel/operations/scope.ts";
import type { ClusterService } from "#core/platform/clusters/index.ts";
import { type LiveNameLists, openIndexWithRetry } from "../losses/inventory.ts";
import { isSecondLookDue } from "../losses/loss.ts";
import { isLossWaiting } from "../losses/state.ts";
import type { SearchableSnapshot } from "../losses/store.ts";
import { type BaseDownloadDeps, createBaseDownloads } from "./base-downloads.ts";
import { updateLossesFromObservation } from "./examine.ts";
import type { OpenSnapshot } from "./observation.ts";
import { createObservationReader, type ObserverDeps } from "./observer.ts";
import { saveRestoredNamesAndResetAges } from "./restored.ts";

export type LossSearch = ReturnType<typeof createLossSearch>;
export type LossSearchDeps = ObserverDeps &
  BaseDownloadDeps & {
    clusters: Pick<ClusterService, "exists">;
    /** The IDs of the snapshots that were restored between two times, in full or in part. */
    restoredFrom: (dc: Datacenter, since: Date, until: Date) => Promise<readonly string[]>;
    /** Writes the summaries of new snapshots, which show the usual counts and the recurring deletions. */
    summarize: () => Promise<void>;
    /** The search may have read an earlier index that the summary of this snapshot had to do without. */
    onSearched: (snapshotId: string) => void;
    /** Finds out whether the datacenter went back in time before this snapshot. Retention waits for the search. */
    judgeHistory: (dc: Datacenter, snapshotId: string) => Promise<void>;
    log: Logger;
  };

/** Examines each new snapshot, oldest first, and the lists of the deletion check. */
export function createLossSearch(deps: LossSearchDeps) {
  const { store, clusters, clock, log } = deps;
  const stopping = new AbortController();
  const observer = createObservationReader(deps, stopping.signal);
  const downloads = createBaseDownloads(deps, stopping.signal, summarizeAndSearchSnapshots);
  const judging = { ...deps, cleanups: new Map() };
  const turns = createTurns();
  /** One observation at a time for each datacenter, because each builds on the one before. */
  const runInTurn = <T>(dc: Datacenter, work: () => Promise<T>): Promise<T> =>
    turns.inTurn(work, toScopeKey(dc));

  async function recordRestoresBetween(dc: Datacenter, last: SearchableSnapshot, next: OpenSnapshot) {
    const sources: OpenSnapshot[] = [];
    for (const id of await deps.restoredFrom(dc, last.takenAt, next.takenAt)) {
      const source = await store.findGoodSnapshot(id);
      const index = await openIndexWithRetry(deps, id);
      if (source !== null && index !== null) sources.push({ ...source, index });
    }
    const before = sources.length === 0 ? null : await openIndexWithRetry(deps, last.id);
    if (before !== null) await saveRestoredNamesAndResetAges(dc, sources, before, next, store);
  }

  /** A damaged block of an earlier index must not stop the search for good. */
  function catchDamagedIndex<T>(work: Promise<T>, snapshotId: string): Promise<T | null> {
    return work.catch((error: unknown) => {
      if (!(error instanceof ContentsIndexError)) throw error;
      log.warn({ err: error, snapshotId }, "snapshot could not be searched for losses");
      return null;
    });
  }

  /** @returns false if its index can't be read */
  async function searchSnapshotForLosses(
    dc: Datacenter,
    taken: SearchableSnapshot,
    last: SearchableSnapshot | null,
  ): Promise<boolean> {
    const { id } = taken;
    const index = await openIndexWithRetry(deps, id);
    if (index === null) return false;
    await catchDamagedIndex(deps.judgeHistory(dc, id), id);
    const snapshot = { ...taken, index };
    const observation = await catchDamagedIndex(observer.observeSnapshot(dc, snapshot, last), id);
    if (observation === null) return false;
    const openLosses =
      (await catchDamagedIndex(updateLossesFromObservation(observation, judging), id)) ??
      (await catchDamagedIndex(
        updateLossesFromObservation(
          { ...observation, base: null, baseInventory: null, open: async () => null },
          judging,
        ),
        id,
      ));
    if (openLosses === null) return false;
    if (last !== null) await catchDamagedIndex(recordRestoresBetween(dc, last, snapshot), id);
    return true;
  }

  /**
   * An unreadable snapshot is tried again until a later one was searched, which is compared with the one before both.
   * A stop aborts the creation of indexes, so it also ends the search, which would otherwise skip their snapshots.
   * @returns false if the search waits for the download of an earlier snapshot, or for the next start
   */
  const searchNewSnapshots = (dc: Datacenter): Promise<boolean> =>
    runInTurn(dc, async () => {
      const unsearchedSnapshots = await store.listUnsearchedSnapshots(dc, clock.seenMs());
      // Snapshots outlive their cluster.
      if (unsearchedSnapshots[0] === undefined || !(await clusters.exists(dc.clusterId))) return true;
      let last = await store.findLatestTakenUntil(dc, unsearchedSnapshots[0].seenAt.getTime() - 1);
      // A restored database can be from before these were searched. The latest of them is all that there is to compare with.
      const hasNoEarlier = last === null;
      while (
        hasNoEarlier &&
        unsearchedSnapshots.length > 1 &&
        (await downloads.lacksIndex(unsearchedSnapshots[0].id))
      ) {
        if (stopping.signal.aborted) return false;
        await store.markSearched(dc, unsearchedSnapshots[0].seenAt);
        last = unsearchedSnapshots.shift() ?? null;
      }
      for (const snapshot of unsearchedSnapshots) {
        const { base } = await observer.findBaseSnapshot(dc, last, snapshot.takenAt);
        if (base !== null && (await downloads.prepareIndexAndCheckMustWait(dc, base.id))) return false;
        if (stopping.signal.aborted) return false;
        if (!(await searchSnapshotForLosses(dc, snapshot, last))) continue;
        await store.markSearched(dc, snapshot.seenAt);
        deps.onSearched(snapshot.id);
        last = snapshot;
      }
      return true;
    });

  /** Searches all readable snapshots of a datacenter. @returns false if some have to wait for a download */
  async function summarizeAndSearchSnapshots(dc: Datacenter): Promise<boolean> {
    if ((await store.listUnsearchedSnapshots(dc, clock.seenMs())).length === 0) return true;
    await deps.summarize();
    return searchNewSnapshots(dc);
  }

  return {
    findBaseSnapshot: observer.findBaseSnapshot,
    searchNewSnapshots,
    summarizeAndSearchSnapshots,
    /**
     * @param latest the latest snapshot before the lists were read
     * @returns `isSettled`: whether the same lists would show nothing new later
     */
    searchLiveLists: (
      dc: Datacenter,
      latest: SearchableSnapshot,
      lists: LiveNameLists,
    ): Promise<{ isSettled: boolean }> =>
      runInTurn(dc, async () => {
        if ((await store.findLatestTakenUntil(dc, clock.seenMs()))?.id !== latest.id)
          return { isSettled: false };
        const observation = await observer.observeLists(dc, lists, latest);
        const stillOpenLosses = await updateLossesFromObservation(observation, judging);
        return {
          isSettled: stillOpenLosses.every(
            (loss) => !isLossWaiting(loss) || isSecondLookDue(observation.at, loss.startedAt),
          ),
        };
      }),
    stop(): Promise<void> {
      stopping.abort();
      return downloads.waitUntilIdle();
    },
  };
}
