import { createOldDatabase, createOutlook, createRetentionService } from "#core/backup/retention/index.ts";
import { createScheduleService } from "#core/backup/schedules/index.ts";
import { toScopeKey } from "#core/kernel/scope.ts";
import type { SnapshotServices } from "./snapshots.ts";

export type RetentionServices = ReturnType<typeof wireRetention>;

/** When snapshots are taken, and how long they stay. */
export function wireRetention(deps: SnapshotServices) {
  const { stores, usualCounts } = deps;
  const schedules = createScheduleService({ ...deps, store: stores.schedules });
  const retention = createRetentionService({
    ...deps,
    store: stores.retention,
    loadFullSnapshotFinder: async (datacenters) => {
      const full = await usualCounts.latestFull(datacenters, new Date(deps.clock.nowMs()));
      return (dc) => full.get(toScopeKey(dc)) ?? { latest: null, withoutLoss: null };
    },
  });
  const oldDatabase = createOldDatabase({ ...deps, store: stores.retention });
  const outlook = createOutlook({
    ...deps,
    retention,
    oldDatabase,
    waitingForFirstCopy: stores.copies.waitingForFirst,
    runsUntil: schedules.runsUntil,
  });
  return { schedules, retention, oldDatabase, outlook };
}
