import {
  createChangeService,
  createGrowthDetector,
  createLossService,
  createSummaryWorker,
} from "#core/inspect/changes/index.ts";
import { createComparisonService } from "#core/inspect/comparisons/index.ts";
import { createOutageService } from "#core/monitoring/datacenters/index.ts";
import { createChoiceStore, createSnapshotToRestoreFinder } from "#core/restore/full/index.ts";
import type { TestIntervals } from "../base.ts";
import type { NotificationServices } from "./notifications.ts";
import type { SnapshotServices } from "./snapshots.ts";
import { createFolderStore } from "./stores.ts";

export type InspectionServices = ReturnType<typeof wireInspection>;

/** Changes between snapshots, losses, outages and comparisons. */
export function wireInspection(deps: SnapshotServices & NotificationServices, options: TestIntervals) {
  const { audit, clock, dataFolder, db, events, log } = deps;
  const { bytesPerDay, clusters, contents, deletion, findEarlierSnapshots, health } = deps;
  const { listRestoringDatacenters, sendSummary, snapshots, usualCounts } = deps;
  const { changeStore, lossStore, outageStore, restoreStore } = deps;
  const { readRecordCounts } = usualCounts;
  const findToRestore = createSnapshotToRestoreFinder({
    snapshots,
    store: createChoiceStore(db),
    readRecordCounts,
    listOpenLargeLosses: lossStore.listOpenLarge,
    readCountChanges: (dc, since) => usualCounts.readCountChanges(dc, since, new Date(clock.nowMs())),
  });
  const outages = createOutageService({
    health,
    clusters,
    contents,
    audit,
    clock,
    db,
    log,
    store: outageStore,
    findToRestore,
    readRecordCounts,
    lossesSince: lossStore.listUrgent,
  });
  const losses = createLossService({
    clusters,
    contents,
    restoringDatacenters: listRestoringDatacenters,
    findEarlierSnapshots,
    usualCounts,
    snapshots,
    clock,
    log,
    store: lossStore,
    summarize: (): Promise<void> => summarizer.compareAllInTurn(),
    onDownloadEnd: (): void => summarizer.retryUnreadable(),
    onSearched: (id): void => summarizer.retry(id),
    judgeHistory: outages.detectLostWritesInSnapshot,
    datacenters: health.listLastStates,
    findReplacingRestore: restoreStore.findLastReplacing,
    restoredFrom: deps.ownWrites.listRestoredSnapshotIds,
    readDeletedNames: deps.ownWrites.readDeletedNames,
    readPartialWrites: deps.ownWrites.readPartialWrites,
    onNews: () => events.publish(["datacenters"]),
    everyMs: options.liveChecksEveryMs,
  });
  const changes = createChangeService({
    contents,
    clock,
    store: changeStore,
    archives: deletion.archives,
  });
  const summarizer = createSummaryWorker({
    contents,
    snapshots,
    clusters,
    health,
    bytesPerDay,
    restoringDatacenters: listRestoringDatacenters,
    clock,
    db,
    log,
    store: changeStore,
    searchLosses: losses.search.searchNewSnapshots,
    onNew: async (id) => {
      const change = await changes.get(id);
      if (change === null) return;
      losses.checks.onSnapshot(change);
      await sendSummary(change);
    },
  });
  const comparisons = createComparisonService({
    snapshots,
    clusters,
    contents,
    audit,
    clock,
    db,
    log,
    live: createFolderStore(dataFolder, "comparisons", "live"),
    results: createFolderStore(dataFolder, "comparisons", "differences"),
  });
  const growth = createGrowthDetector({ store: changeStore, contents });
  return { findToRestore, outages, losses, changes, summarizer, comparisons, growth };
}
