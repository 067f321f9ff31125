import { createObjectives } from "#core/backup/schedules/index.ts";
import { createSnapshotService } from "#core/backup/snapshots/index.ts";
import {
  createCountStore,
  createEarlierSnapshots,
  createLossHolds,
  createLossReports,
  createUsualCounts,
} from "#core/inspect/changes/index.ts";
import { createContentsService } from "#core/inspect/contents/index.ts";
import { nullIfExpected } from "#core/kernel/errors.ts";
import { withOutageHolds } from "#core/monitoring/datacenters/index.ts";
import { createHealthMonitor, createSeenDatacenters } from "#core/platform/clusters/index.ts";
import { findOtherWriter, readLatestSnapshotServers } from "#core/restore/origin/index.ts";
import { createPartialRestoreFiles } from "#core/restore/partial/index.ts";
import type { CommonBase, TestIntervals } from "../base.ts";
import { createOwnWrites } from "./own-writes.ts";
import { findRestoringDatacenters } from "./restoring-datacenters.ts";
import { createStores, getPlansFolder } from "./stores.ts";

export type SnapshotServices = ReturnType<typeof wireSnapshots>;

/** The datacenters, their snapshots, and which of those a loss needs. Every other group builds on these. */
export function wireSnapshots(deps: CommonBase, options: TestIntervals) {
  const { db, deletion, env, events } = deps;
  const stores = createStores(db);
  const plans = createPartialRestoreFiles(getPlansFolder(deps.dataFolder), deps.box);
  const ownWrites = createOwnWrites(stores, plans);
  const bytesPerDay = env.SNAPKEEP_CHECK_GB_PER_DAY * 1e9;
  const isRestoring = async () => (await stores.restores.busyAnywhere()) > 0;
  const health = createHealthMonitor({
    ...deps,
    seen: createSeenDatacenters(db),
    reliance: {
      taken: () => snapshots.takenDatacenters(),
      scheduled: async () => (await stores.schedules.list()).filter(({ enabled }) => enabled),
    },
    snapshotServers: (datacenters) => readLatestSnapshotServers(snapshots, datacenters),
    largeLosses: () => lossReports.largeFacts(),
    withObjectives: createObjectives({ ...deps, store: stores.schedules }),
    isWatched: events.isFollowed,
    onNews: () => events.tell(["datacenters", "preflights"]),
  });
  const snapshots = createSnapshotService({
    ...deps,
    archives: deletion.archives,
    timeouts: { firstByteMs: env.SNAPKEEP_FIRST_BYTE_TIMEOUT_MS, idleMs: env.SNAPKEEP_IDLE_TIMEOUT_MS },
    bytesPerDay,
    isRestoring,
    takesAtOnce: env.SNAPKEEP_TAKES_AT_ONCE,
    assertOwnServers: health.assertOwnServers,
    isUnreachable: health.isUnreachable,
    checksEveryMs: options.archiveChecksEveryMs,
  });
  deps.audit.setWriterLookup(async (id) =>
    findOtherWriter(health, await snapshots.get(id).catch(nullIfExpected)),
  );
  const contents = createContentsService({ ...deps, snapshots });
  const findEarlierSnapshots = createEarlierSnapshots({ ...deps, store: stores.lossRows, contents });
  const lossDeps = { ...deps, store: stores.lossRows, findEarlierSnapshots };
  const lossReports = createLossReports({ ...lossDeps, datacenters: health.lastKnown });
  const usualCounts = createUsualCounts({
    contents,
    snapshots,
    store: createCountStore(db),
    losses: stores.lossRows,
    ownWrites: ownWrites.between,
  });
  const { read: readLossHolds, whyNeeded } = createLossHolds(lossDeps);
  snapshots.addChangeGuard(whyNeeded);
  const restoringDatacenters = () => findRestoringDatacenters(stores);
  return {
    ...deps,
    stores,
    ownWrites,
    bytesPerDay,
    isRestoring,
    health,
    snapshots,
    contents,
    usualCounts,
    findEarlierSnapshots,
    whyLossNeeds: whyNeeded,
    lossHolds: withOutageHolds(readLossHolds, { ...deps, store: stores.outageRows }),
    restoringDatacenters,
  };
}
