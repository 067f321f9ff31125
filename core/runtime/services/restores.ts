import path from "node:path";
import { createDifferenceService } from "#core/restore/differences/index.ts";
import { createDrillService } from "#core/restore/drills/index.ts";
import { createPreflightChecks, createPreflights, createRestoreService } from "#core/restore/full/index.ts";
import { createPartialRestoreService } from "#core/restore/partial/index.ts";
import type { InspectionServices } from "./inspection.ts";
import type { NotificationServices } from "./notifications.ts";
import type { SnapshotServices } from "./snapshots.ts";
import { createFolderStore, getPlansFolder } from "./stores.ts";

/** Restores, partial restores and drills. */
export function wireRestores(deps: SnapshotServices & InspectionServices & NotificationServices) {
  const { dataFolder, env, events, stores } = deps;
  const partialRestoresIn = stores.partialRestores.countWriting;
  const preflights = createPreflights({
    ...deps,
    store: stores.restores,
    checks: createPreflightChecks({
      ...deps,
      running: async (clusterId, datacenter) => ({
        restores: await stores.restores.countBusyRestores(clusterId, datacenter),
        partialRestores: await partialRestoresIn(clusterId, datacenter),
      }),
    }),
    onNews: () => events.tell(["preflights"]),
  });
  const restores = createRestoreService({
    ...deps,
    store: stores.restores,
    preflights,
    countWritingPartialRestores: partialRestoresIn,
    checks: createFolderStore(dataFolder, "restores", "checks"),
    idleTimeoutMs: env.SNAPKEEP_IDLE_TIMEOUT_MS,
    answerTimeoutMs: env.SNAPKEEP_FIRST_BYTE_TIMEOUT_MS,
    watchMs: env.SNAPKEEP_RESTORE_WATCH_MS,
    settleMs: env.SNAPKEEP_RESTORE_SETTLE_MS,
  });
  const partialRestores = createPartialRestoreService({
    ...deps,
    store: stores.partialRestores,
    restores: stores.restores,
    folder: getPlansFolder(dataFolder),
    timeouts: { firstByteMs: env.SNAPKEEP_FIRST_BYTE_TIMEOUT_MS, idleMs: env.SNAPKEEP_IDLE_TIMEOUT_MS },
  });
  const drills = createDrillService({
    ...deps,
    store: stores.drills,
    folder: path.join(dataFolder, "drills"),
    where: env,
    timeLimitMs: env.SNAPKEEP_DRILL_TIMEOUT_MS,
  });
  return {
    preflights,
    restores,
    partialRestores,
    differences: createDifferenceService(deps),
    drills,
  };
}
