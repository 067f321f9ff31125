import {
  createOutdatedDatabaseGuard,
  createOutlook,
  createRetentionService,
} from "#core/backup/retention/index.ts";
import { createScheduleService } from "#core/backup/schedules/index.ts";
import { toScopeKey } from "#core/kernel/operations/scope.ts";
import type { SnapshotServices } from "./snapshots.ts";

export type RetentionServices = ReturnType<typeof wireRetention>;

/** Schedules and retention. */
export function wireRetention(deps: SnapshotServices) {
  const { usualCounts, clusters, health, managed, clock, snapshots, loadLossHoldFinder, log } = deps;
  const { copyStore, retentionStore, scheduleStore } = deps;
  const schedules = createScheduleService({ clusters, health, managed, clock, store: scheduleStore });
  const oldDatabase = createOutdatedDatabaseGuard({ clock, log, store: retentionStore });
  const retention = createRetentionService({
    clusters,
    snapshots,
    loadLossHoldFinder,
    oldDatabase,
    listAwaitingFirstCopy: copyStore.listAwaitingFirstCopy,
    managed,
    clock,
    store: retentionStore,
    loadFullSnapshotFinder: async (datacenters) => {
      const full = await usualCounts.findLatestFullSnapshots(datacenters, new Date(clock.nowMs()));
      return (dc) => full.get(toScopeKey(dc)) ?? { latest: null, withoutLoss: null };
    },
  });
  const outlook = createOutlook({
    loadLossHoldFinder,
    snapshots,
    clock,
    retention,
    oldDatabase,
    listAwaitingFirstCopy: copyStore.listAwaitingFirstCopy,
    loadRunTimesUntil: schedules.loadRunTimesUntil,
  });
  return { schedules, retention, oldDatabase, outlook };
}
