import {
  createChangeService,
  createGrowth,
  createLosses,
  createSummaries,
} from "#core/inspect/changes/index.ts";
import { createComparisonService } from "#core/inspect/comparisons/index.ts";
import { createOutages } from "#core/monitoring/datacenters/index.ts";
import { createChoiceStore, createFindToRestore } from "#core/restore/full/index.ts";
import type { TestIntervals } from "../base.ts";
import type { NotificationServices } from "./notifications.ts";
import type { SnapshotServices } from "./snapshots.ts";
import { createFolderStore } from "./stores.ts";

export type InspectionServices = ReturnType<typeof wireInspection>;

/** What has changed between snapshots, and what is missing now. */
export function wireInspection(deps: SnapshotServices & NotificationServices, options: TestIntervals) {
  const { contents, dataFolder, deletion, events, health, sendSummary, stores } = deps;
  const { readRecordCounts } = deps.usualCounts;
  const findToRestore = createFindToRestore({
    ...deps,
    store: createChoiceStore(deps.db),
    readRecordCounts,
    listLargeLosses: (dc) => stores.lossRows.lowering(dc, new Date(0)),
  });
  const outages = createOutages({
    ...deps,
    store: stores.outageRows,
    findToRestore,
    readRecordCounts,
    lossesSince: stores.lossRows.urgent,
  });
  const losses = createLosses({
    ...deps,
    store: stores.lossRows,
    summarize: (): Promise<void> => summarizer.work(),
    onDownloadEnd: (): void => summarizer.retryUnreadable(),
    onSearched: (id): void => summarizer.retry(id),
    judgeHistory: outages.judgeHistory,
    datacenters: health.lastKnown,
    findReplacingRestore: stores.restores.lastReplacing,
    restoredFrom: deps.ownWrites.restoredFrom,
    readDeletedNames: deps.ownWrites.readDeletedNames,
    onNews: () => events.tell(["datacenters"]),
    everyMs: options.liveChecksEveryMs,
  });
  const changes = createChangeService({
    ...deps,
    store: stores.changes,
    archives: deletion.archives,
  });
  const summarizer = createSummaries({
    ...deps,
    store: stores.changes,
    searchLosses: losses.search.snapshots,
    onNew: async (id) => {
      const change = await changes.get(id);
      if (change === null) return;
      losses.checks.onSnapshot(change);
      await sendSummary(change);
    },
  });
  const comparisons = createComparisonService({
    ...deps,
    live: createFolderStore(dataFolder, "comparisons", "live"),
    results: createFolderStore(dataFolder, "comparisons", "differences"),
  });
  const growth = createGrowth({ store: stores.changes, contents });
  return { findToRestore, outages, losses, changes, summarizer, comparisons, growth };
}
