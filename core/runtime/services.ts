import path from "node:path";
import {
  createCopyStore,
  createDestinationService,
  createDrivers,
  createFoundStore,
  createListingTimes,
  createOwnership,
  homeOf,
} from "#core/backup/destinations/index.ts";
import {
  createOldDatabase,
  createOutlook,
  createRetentionService,
  createRetentionStore,
} from "#core/backup/retention/index.ts";
import { createScheduleService, createScheduleStore } from "#core/backup/schedules/index.ts";
import { createDestinationBackups, noBackups } from "#core/backup/self/index.ts";
import { createSnapshotService } from "#core/backup/snapshots/index.ts";
import { createLocalStore } from "#core/engine/storage/local/index.ts";
import {
  createChangeService,
  createChangeStore,
  createCountStore,
  createGrowth,
  createLosses,
  createLossHolds,
  createLossStore,
  createSummaries,
  createUsualCounts,
} from "#core/inspect/changes/index.ts";
import { createComparisonService } from "#core/inspect/comparisons/index.ts";
import { createContentsService } from "#core/inspect/contents/index.ts";
import { keyOf } from "#core/kernel/permission.ts";
import {
  createAlertService,
  createAlertStore,
  createDeliveries,
  createHeartbeats,
  createSilences,
  createSnapshotSummaries,
  createStatusReader,
} from "#core/monitoring/alerts/index.ts";
import { createDatacenterService, createDatacenterStore } from "#core/monitoring/datacenters/index.ts";
import {
  createProtectionService,
  createProtectionStore,
  createSettingsReader,
} from "#core/monitoring/protection/index.ts";
import { createApprovalStore } from "#core/platform/approvals/index.ts";
import { createHealthMonitor, createSeenDatacenters } from "#core/platform/clusters/index.ts";
import { createDrillService, createDrillStore } from "#core/restore/drills/index.ts";
import {
  createPreflightChecks,
  createPreflights,
  createRestoreService,
  createRestoreStore,
} from "#core/restore/full/index.ts";
import { createPartialRestoreService, createPartialRestoreStore } from "#core/restore/partial/index.ts";
import type { Base, RuntimeOptions } from "./base.ts";
import { createOwnWrites } from "./own-writes.ts";
import { createProxyWatch } from "./proxy-watch.ts";
import { findRestoringDatacenters } from "./restoring-datacenters.ts";

export type Services = ReturnType<typeof createServices>;

/** Creates the services of all features, lower layers first. */
export function createServices(base: Base, options: RuntimeOptions) {
  const { access, baseUrl, changes, dataFolder, db, deletion, env, images } = base;
  const stores = {
    approvals: createApprovalStore(db),
    changes: createChangeStore(db),
    copies: createCopyStore(db),
    drills: createDrillStore(db),
    found: createFoundStore(db),
    alerts: createAlertStore(db),
    partialRestores: createPartialRestoreStore(db),
    lossRows: createLossStore(db),
    restores: createRestoreStore(db),
    retention: createRetentionStore(db),
    schedules: createScheduleStore(db),
  };
  const { archives } = deletion;
  const bytesPerDay = env.SNAPKEEP_CHECK_GB_PER_DAY * 1e9;
  const filesIn = (...folder: string[]) => createLocalStore(path.join(dataFolder, ...folder));
  const proxy = createProxyWatch({ ...base, trustedHops: env.SNAPKEEP_TRUSTED_PROXIES });
  const ownWrites = createOwnWrites(stores);

  const health = createHealthMonitor({
    ...base,
    seen: createSeenDatacenters(db),
    reliance: {
      taken: () => snapshots.takenDatacenters(),
      scheduled: async () => (await stores.schedules.list()).filter(({ enabled }) => enabled),
    },
    removals: () => losses.removalFacts(),
    isWatched: changes.isFollowed,
    onNews: () => changes.tell(["datacenters", "preflights"]),
  });
  const snapshots = createSnapshotService({
    ...base,
    archives,
    timeouts: { firstByteMs: env.SNAPKEEP_FIRST_BYTE_TIMEOUT_MS, idleMs: env.SNAPKEEP_IDLE_TIMEOUT_MS },
    bytesPerDay,
    takesAtOnce: env.SNAPKEEP_TAKES_AT_ONCE,
    checksEveryMs: options.archiveChecksEveryMs,
  });
  const contents = createContentsService({ ...base, snapshots });
  const shared = { ...base, health, snapshots, contents };

  const usualCounts = createUsualCounts({
    contents,
    store: createCountStore(db),
    losses: stores.lossRows,
    ownWrites: ownWrites.between,
  });
  const { read: lossHolds, whyNeeded } = createLossHolds({ ...base, store: stores.lossRows });
  snapshots.addChangeGuard(whyNeeded);
  const restoringDatacenters = () => findRestoringDatacenters(stores);
  const losses = createLosses({
    ...shared,
    store: stores.lossRows,
    usualCounts,
    summarize: (): Promise<void> => summarizer.work(),
    datacenters: health.lastKnown,
    restoringDatacenters,
    restoredIn: stores.restores.lastReplacing,
    onNews: () => changes.tell(["datacenters"]),
    everyMs: options.liveChecksEveryMs,
  });
  const summaries = createChangeService({
    ...shared,
    store: stores.changes,
    losses,
    archives,
  });
  const summarizer = createSummaries({
    ...shared,
    store: stores.changes,
    searchLosses: losses.search.snapshots,
    onNew: async (id) => {
      const change = await summaries.get(id);
      if (change === null) return;
      losses.checks.onSnapshot(change);
      await sendSummary(change);
    },
    bytesPerDay,
  });
  const comparisons = createComparisonService({
    ...shared,
    live: filesIn("comparisons", "live"),
    results: filesIn("comparisons", "differences"),
  });

  const partialRestoresIn = stores.partialRestores.writingIn;
  const preflights = createPreflights({
    ...shared,
    store: stores.restores,
    comparisons,
    checks: createPreflightChecks({
      ...shared,
      comparisons,
      running: async (clusterId, datacenter) => ({
        restores: await stores.restores.busyIn(clusterId, datacenter),
        partialRestores: await partialRestoresIn(clusterId, datacenter),
      }),
    }),
    onNews: () => changes.tell(["preflights"]),
  });
  const restores = createRestoreService({
    ...shared,
    store: stores.restores,
    preflights,
    partialRestoresIn,
    checks: filesIn("restores", "checks"),
    idleTimeoutMs: env.SNAPKEEP_IDLE_TIMEOUT_MS,
    answerTimeoutMs: env.SNAPKEEP_FIRST_BYTE_TIMEOUT_MS,
    watchMs: env.SNAPKEEP_RESTORE_WATCH_MS,
    settleMs: env.SNAPKEEP_RESTORE_SETTLE_MS,
  });
  const partialRestores = createPartialRestoreService({
    ...shared,
    store: stores.partialRestores,
    restores: stores.restores,
    folder: path.join(dataFolder, "recoveries"),
    timeouts: { firstByteMs: env.SNAPKEEP_FIRST_BYTE_TIMEOUT_MS, idleMs: env.SNAPKEEP_IDLE_TIMEOUT_MS },
  });
  const drills = createDrillService({
    ...shared,
    store: stores.drills,
    folder: path.join(dataFolder, "drills"),
    where: env,
    timeLimitMs: env.SNAPKEEP_DRILL_TIMEOUT_MS,
  });

  const schedules = createScheduleService({ ...shared, store: stores.schedules });
  const retention = createRetentionService({
    ...shared,
    store: stores.retention,
    fullIn: async (datacenters) => {
      const full = await usualCounts.latestFull(datacenters, new Date(base.clock.nowMs()));
      return (dc) => full.get(keyOf(dc)) ?? { latest: null, withoutLoss: null };
    },
    lossHolds,
  });
  const oldDatabase = createOldDatabase({ ...shared, store: stores.retention });
  const outlook = createOutlook({
    ...shared,
    retention,
    oldDatabase,
    lossHolds,
    waitingForFirstCopy: stores.copies.waitingForFirst,
    runsUntil: schedules.runsUntil,
  });

  const drivers = createDrivers(base);
  const listingTimes = createListingTimes(base.clock);
  const ownership = createOwnership({
    ...shared,
    store: stores.copies,
    oldDatabase,
    onSurprise: listingTimes.doubt,
    home: homeOf(dataFolder),
  });
  const backups =
    images === null
      ? noBackups
      : createDestinationBackups({
          ...base,
          images,
          store: stores.copies,
          oldDatabase,
          drivers,
          ownership,
          backupsEveryMs: options.backupsEveryMs,
        });
  const copies = createDestinationService({
    ...shared,
    store: stores.copies,
    drivers,
    oldDatabase,
    retention,
    backups,
    backsUpDatabase: images !== null,
  });

  const facts = createStatusReader({ ...shared, copies: stores.copies, listingTimes });
  const readSettings = createSettingsReader({ ...base, drivers });
  const protection = createProtectionService({
    ...base,
    store: createProtectionStore(db),
    readSettings,
    copies: stores.copies,
    drivers,
  });
  const link = `${baseUrl}/alerts`;
  const notifying = { ...shared, store: stores.alerts, link };
  const deliveries = createDeliveries(notifying);
  const heartbeats = createHeartbeats({
    ...notifying,
    deliveries,
    yieldedDestination: () => stores.retention.destinationInUse(db.prisma),
  });
  const sendSummary = createSnapshotSummaries({ ...notifying, link: baseUrl, deliveries });
  const alerts = createAlertService({
    ...notifying,
    deliveries,
    heartbeats,
    facts: facts.recent,
  });
  const datacenters = createDatacenterService({
    ...{ ...shared, losses, summaries, alerts, protection },
    store: createDatacenterStore(db),
    goodAmong: stores.changes.goodAmong,
  });

  return {
    ...shared,
    stores,
    proxy,
    ownWrites,
    growth: createGrowth({ store: stores.changes, contents }),
    lossHolds,
    losses,
    restoringDatacenters,
    summaries,
    summarizer,
    comparisons,
    preflights,
    restores,
    partialRestores,
    drills,
    schedules,
    retention,
    oldDatabase,
    outlook,
    drivers,
    listingTimes,
    ownership,
    backups,
    copies,
    facts,
    readSettings,
    protection,
    deliveries,
    heartbeats,
    alerts,
    silences: createSilences({ ...notifying, facts: facts.recent }),
    datacenters,
    link,
    tickets: access.tickets,
  };
}
