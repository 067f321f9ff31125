import path from "node:path";
import { resolveArchivesFolder } from "#core/kernel/settings/archives-folder.ts";
import type { ApprovalService } from "#core/platform/approvals/index.ts";
import { createDrillService } from "#core/restore/drills/index.ts";
import { createFolderService } from "#core/restore/folders/index.ts";
import {
  createPreflightChecks,
  createPreflightService,
  createRestoreService,
} from "#core/restore/full/index.ts";
import { createPartialRestoreService } from "#core/restore/partial/index.ts";
import type { InspectionServices } from "./inspection.ts";
import type { NotificationServices } from "./notifications.ts";
import type { SnapshotServices } from "./snapshots.ts";
import { createFolderStore, getPlansFolder } from "./stores.ts";

/** Restores, partial restores and drills. */
export function wireRestores(
  deps: SnapshotServices & InspectionServices & NotificationServices & { approvals: ApprovalService },
) {
  const { audit, box, clock, dataFolder, db, env, events, log, runner } = deps;
  const { announceRestore, approvals, clusters, comparisons, contents, findToRestore } = deps;
  const { fingerprintKey, health, snapshots } = deps;
  const { drillStore, lossStore, partialRestoreStore, restoreStore } = deps;
  const preflights = createPreflightService({
    snapshots,
    comparisons,
    clusters,
    health,
    audit,
    clock,
    db,
    log,
    runner,
    store: restoreStore,
    checks: createPreflightChecks({
      snapshots,
      contents,
      comparisons,
      clusters,
      health,
      fingerprintKey,
      findToRestore,
      clock,
      log,
      running: async (clusterId, datacenter) => ({
        restores: await restoreStore.countBusyRestores(clusterId, datacenter),
        partialRestores: await partialRestoreStore.countWriting(clusterId, datacenter),
      }),
    }),
    onNews: () => events.publish(["preflights"]),
  });
  const restores = createRestoreService({
    snapshots,
    clusters,
    health,
    contents,
    announceRestore,
    approvals,
    audit,
    box,
    clock,
    db,
    log,
    runner,
    store: restoreStore,
    preflights,
    countWritingPartialRestores: partialRestoreStore.countWriting,
    checks: createFolderStore(dataFolder, "restores", "checks"),
    idleTimeoutMs: env.SNAPKEEP_IDLE_TIMEOUT_MS,
    answerTimeoutMs: env.SNAPKEEP_FIRST_BYTE_TIMEOUT_MS,
    watchMs: env.SNAPKEEP_RESTORE_WATCH_MS,
    settleMs: env.SNAPKEEP_RESTORE_SETTLE_MS,
  });
  const partialRestores = createPartialRestoreService({
    approvals,
    snapshots,
    contents,
    health,
    clusters,
    fingerprintKey,
    audit,
    box,
    clock,
    db,
    log,
    runner,
    store: partialRestoreStore,
    restoreStore,
    findLostAcl: lossStore.findLostAcl,
    folder: getPlansFolder(dataFolder),
    archivesFolder: resolveArchivesFolder(env),
    timeouts: { firstByteMs: env.SNAPKEEP_FIRST_BYTE_TIMEOUT_MS, idleMs: env.SNAPKEEP_IDLE_TIMEOUT_MS },
  });
  const folders = createFolderService({
    snapshots,
    contents,
    clusters,
    health,
    partialRestores,
    fingerprintKey,
    audit,
    clock,
    db,
    log,
  });
  const drills = createDrillService({
    snapshots,
    clusters,
    audit,
    clock,
    db,
    log,
    runner,
    managed: deps.managed,
    store: drillStore,
    folder: path.join(dataFolder, "drills"),
    where: env,
    timeLimitMs: env.SNAPKEEP_DRILL_TIMEOUT_MS,
  });
  return {
    preflights,
    restores,
    partialRestores,
    folders,
    drills,
  };
}
