import { createCurrentRpoResolver } from "#core/backup/schedules/index.ts";
import { createSnapshotService } from "#core/backup/snapshots/index.ts";
import {
  createCountStore,
  createEarlierSnapshotFinder,
  createLossReports,
  createLossRetentionHolds,
  createUsualCounts,
} from "#core/inspect/changes/index.ts";
import { createContentsService } from "#core/inspect/contents/index.ts";
import {
  findMislabelledFileSource,
  findOtherWriter,
  readLatestSnapshotServers,
} from "#core/inspect/origin/index.ts";
import { nullIfExpected } from "#core/kernel/errors.ts";
import { addOutageRetentionHolds } from "#core/monitoring/datacenters/index.ts";
import { createHealthMonitor, createSavedDatacenters } from "#core/platform/clusters/index.ts";
import { createPartialRestoreFiles } from "#core/restore/partial/index.ts";
import type { CommonBase, TestIntervals } from "../base.ts";
import { createOwnWritesReader } from "./own-writes.ts";
import { findRestoringDatacenters } from "./restoring-datacenters.ts";
import { createStores, getPlansFolder } from "./stores.ts";

export type SnapshotServices = ReturnType<typeof wireSnapshots>;

/** The datacenters, their snapshots, and the holds that losses put on snapshots. Every other group builds on these. */
export function wireSnapshots(deps: CommonBase, options: TestIntervals) {
  const { audit, clock, db, env, events, log, runner } = deps;
  const { clusters, deletion, fingerprintKey, mayBeNew, recordsFault: getDatabaseFault } = deps;
  const stores = createStores(db);
  const { lossStore, outageStore, partialRestoreStore, restoreStore, scheduleStore } = stores;
  const plans = createPartialRestoreFiles(getPlansFolder(deps.dataFolder), deps.box);
  const ownWrites = createOwnWritesReader({ restoreStore, partialRestoreStore }, plans);
  const bytesPerDay = env.SNAPKEEP_CHECK_GB_PER_DAY * 1e9;
  const isRestoring = async () => (await restoreStore.countAllBusy()) > 0;
  const health = createHealthMonitor({
    clusters,
    clock,
    log,
    seen: createSavedDatacenters(db),
    reliance: {
      listBackedUp: () => snapshots.listBackedUpDatacenters(),
      listScheduled: async () => (await scheduleStore.list()).filter(({ enabled }) => enabled),
    },
    readSnapshotServers: (datacenters) => readLatestSnapshotServers(snapshots, datacenters),
    listLargeLosses: () => lossReports.listLargeLossFacts(),
    addCurrentRpos: createCurrentRpoResolver({ clock, db, log, store: scheduleStore }),
    isWatched: events.isFollowed,
    onNews: () => events.publish(["datacenters", "preflights"]),
  });
  const snapshots = createSnapshotService({
    deletion,
    clusters,
    fingerprintKey,
    mayBeNew,
    getDatabaseFault,
    audit,
    clock,
    db,
    log,
    runner,
    archives: deletion.archives,
    timeouts: { firstByteMs: env.SNAPKEEP_FIRST_BYTE_TIMEOUT_MS, idleMs: env.SNAPKEEP_IDLE_TIMEOUT_MS },
    bytesPerDay,
    isRestoring,
    takesAtOnce: env.SNAPKEEP_TAKES_AT_ONCE,
    assertOwnServers: health.assertOwnServers,
    findOtherWriter: (servers, label) => findOtherWriter(health, servers, label),
    isUnreachable: health.isUnreachable,
    checksEveryMs: options.archiveChecksEveryMs,
  });
  audit.setWriterLookup(async (id) =>
    findMislabelledFileSource(health, await snapshots.get(id).catch(nullIfExpected)),
  );
  const contents = createContentsService({ fingerprintKey, clock, log, snapshots });
  const findEarlierSnapshots = createEarlierSnapshotFinder({ clock, log, store: lossStore, contents });
  const lossDeps = { clusters, clock, store: lossStore, findEarlierSnapshots };
  const lossReports = createLossReports({ ...lossDeps, datacenters: health.listLastStates });
  const usualCounts = createUsualCounts({
    contents,
    snapshots,
    store: createCountStore(db),
    lossStore,
    ownWrites: ownWrites.readWritesBetween,
  });
  const {
    read: readLossHolds,
    findDeletionObstacle,
    wasTakenDuringLoss,
  } = createLossRetentionHolds(lossDeps);
  snapshots.addChangeGuard(findDeletionObstacle);
  const listRestoringDatacenters = () => findRestoringDatacenters({ restoreStore, partialRestoreStore });
  return {
    ...deps,
    ...stores,
    ownWrites,
    bytesPerDay,
    isRestoring,
    health,
    snapshots,
    contents,
    usualCounts,
    findEarlierSnapshots,
    whyLossNeeds: findDeletionObstacle,
    wasTakenDuringLoss,
    loadLossHoldFinder: addOutageRetentionHolds(readLossHolds, { clock, store: outageStore }),
    listRestoringDatacenters,
  };
}
