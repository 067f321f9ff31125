import { setTimeout as sleep } from "node:timers/promises";
import { createCopier } from "#core/backup/destinations/index.ts";
import { createSweep } from "#core/backup/retention/index.ts";
import { createScheduleRunner } from "#core/backup/schedules/index.ts";
import { createLossFollowUpWorker } from "#core/inspect/changes/index.ts";
import type { Caller } from "#core/kernel/operations/operation.ts";
import { toScopeKey } from "#core/kernel/operations/scope.ts";
import { hourMs } from "#core/kernel/time/durations.ts";
import { createAlertChecker, createFolderMessageQueuer } from "#core/monitoring/alerts/index.ts";
import { createSystemRequest } from "#core/platform/audit/index.ts";
import { createDrillSchedule } from "#core/restore/drills/index.ts";
import { takeSnapshotsAfterRestores } from "#core/restore/partial/index.ts";
import type { RuntimeOptions } from "../base.ts";
import { checkDatabaseWasOnlyMoved } from "../database/moved-database.ts";
import type { ChangeTopic } from "../events.ts";
import type { ExecuteByName } from "../operations.ts";
import type { Services } from "../services.ts";

/** A copy matters more than the mark in its name. */
const copyWaitsForSearchMs = 30_000;

const createSystemCaller = (name: string): Caller => ({ kind: "system", name });

/** Changes of these topics can affect alerts. */
const alertTopics: readonly ChangeTopic[] = [
  "approvals",
  "clusters",
  "copies",
  "datacenters",
  "drills",
  "restores",
  "snapshots",
];

export type Scheduler = ReturnType<typeof createScheduler>;

/** Creates the workers for scheduled snapshots, drills, retention, copies and alerts. `workers.ts` starts them. */
export function createScheduler(services: Services, execute: ExecuteByName, options: RuntimeOptions) {
  const { audit, clock, log } = services;
  const { backups, clusters, contents, deletion, deliveries, drills, drivers } = services;
  const { heartbeats, isRestoring, link, listingTimes, loadLossHoldFinder, losses, oldDatabase } = services;
  const { ownership, listRestoringDatacenters, retention, schedules, snapshots, summarizer } = services;
  const {
    alertStore,
    copyStore,
    drillStore,
    foundStore,
    lossStore,
    restoreStore,
    retentionStore,
    scheduleStore,
  } = services;

  const drillSchedule = createDrillSchedule({
    drills,
    snapshots,
    isRestoring,
    clock,
    log,
    store: drillStore,
    execute: (input, request) => execute("drills.start", createSystemCaller("schedule"), input, request),
    everyMs: options.drillScheduleEveryMs,
  });
  const scheduleClock = createScheduleRunner({
    snapshots,
    schedules,
    clock,
    log,
    store: scheduleStore,
    take: (input, request) => execute("snapshots.take", createSystemCaller("schedule"), input, request),
    listRestoringDatacenters,
    everyMs: options.scheduleEveryMs,
  });
  const retentionSweep = createSweep({
    loadLossHoldFinder,
    oldDatabase,
    retention,
    snapshots,
    clock,
    log,
    store: retentionStore,
    listAwaitingFirstCopy: copyStore.listAwaitingFirstCopy,
    remove: (id, request) => execute("snapshots.delete", createSystemCaller("retention"), { id }, request),
    async resumeRetentionIfOnlyMoved() {
      if (
        await checkDatabaseWasOnlyMoved({ oldDatabase, copyStore, ownership, listingTimes, backups, clock })
      )
        await execute("retention.release", createSystemCaller("move check"), {}, createSystemRequest());
    },
    unpin: (id, request) =>
      execute("snapshots.pin", createSystemCaller("retention"), { id, pinned: false }, request),
    listRestoringDatacenters,
    searchLosses: losses.search.summarizeAndSearchSnapshots,
  });
  const secondLooks = createLossFollowUpWorker({
    clusters,
    snapshots,
    clock,
    log,
    store: lossStore,
    take: (dc, byName) => execute("snapshots.take", createSystemCaller(byName), dc, createSystemRequest()),
    searchLosses: losses.search.summarizeAndSearchSnapshots,
    restoringDatacenters: listRestoringDatacenters,
    everyMs: options.liveChecksEveryMs,
    findRecreatedTime: (dc) => losses.checks.getMemory(dc).basis?.recreatedAt,
    findWentBackTime: services.outages.findLatestLostWritesTime,
    takeSnapshotsAfterRestores: (take) =>
      takeSnapshotsAfterRestores({
        clusters,
        snapshots,
        listRestoringDatacenters,
        take,
        clock,
        log,
        store: services.partialRestoreStore,
      }),
    findLastWriteTime: (dc, since) =>
      services.ownWrites.findLastWriteTime(dc, since, new Date(clock.nowMs())),
  });
  const copier = createCopier({
    drivers,
    ownership,
    oldDatabase,
    snapshots,
    deletion,
    clusters,
    listingTimes,
    loadLossHoldFinder,
    async wasTakenDuringLoss(snapshot) {
      const { clusterId, datacenter, takenAt } = snapshot;
      // A new snapshot can be the first one that shows a loss, or its end.
      if (clusterId !== null && datacenter !== null && clock.nowMs() - Date.parse(takenAt) < hourMs)
        await Promise.race([
          losses.search.summarizeAndSearchSnapshots({ clusterId, datacenter }).catch(() => false),
          sleep(copyWaitsForSearchMs, null, { ref: false }),
        ]);
      return services.wasTakenDuringLoss(snapshot);
    },
    contents,
    retention,
    clock,
    log,
    store: copyStore,
    foundStore,
    hasSeveralHosts: options.lease !== undefined,
    remove: (id) =>
      execute("snapshots.delete", createSystemCaller("destination"), { id }, createSystemRequest()),
  });
  const alertChecks = createAlertChecker({
    deliveries,
    heartbeats,
    link,
    clock,
    log,
    store: alertStore,
    queueFolderMessages: createFolderMessageQueuer({
      store: alertStore,
      deliveries,
      losses,
      clusters,
      link,
      approvals: services.approvals,
      folders: services.folders,
      tokens: services.tokens,
    }),
    facts: services.facts.gatherAndCacheStatus,
    sources: {
      tokens: services.tokens,
      alertStore,
      copyStore,
      drillStore,
      restoreStore,
      audit,
      clusters,
      listingTimes,
      losses,
      oldDatabase,
      growth: services.growth,
      health: services.health,
      managed: services.managed,
      outages: services.outages,
      supervisor: services.supervisor,
      isChecked: services.isChecked,
      unreadableValues: services.unreadableValues,
      approvals: services.approvals,
      backups: backups.listBackupStates,
      databaseUses: backups.listDatabaseUses,
      proxyFault: services.proxy.readProblem,
    },
  });
  // A rebuilt datacenter has lower indexes, too. Without a new good snapshot, all its later ones would be stale.
  snapshots.setLaggingFollowerListener(async (dc) => {
    if (!(await listRestoringDatacenters()).has(toScopeKey(dc)))
      await execute("snapshots.take", createSystemCaller("staleness check"), dc, createSystemRequest());
  });
  services.events.setOwnListener((topics) => {
    if (topics.includes("snapshots")) summarizer.onChange();
    if (topics.includes("restores") || topics.includes("recoveries"))
      losses.checks.refreshRestoringInBackground();
    if (!topics.some((topic) => alertTopics.includes(topic))) return;
    services.facts.invalidate();
    alertChecks.onChange();
  });

  return {
    scheduleClock,
    drillSchedule,
    retentionSweep,
    secondLooks,
    copier,
    alertChecks,
    /** Call it once at the start, after interrupted snapshots were cleaned up. */
    cleanUpAfterCrash: scheduleClock.cleanUpAfterCrash,
    /** Runs retention now. It runs every ten minutes. */
    sweep: retentionSweep.runRound,
    /** Takes the snapshots that losses and partial restores need now, if they are due. Runs every 15 seconds. */
    checkRemovals: secondLooks.runRound,
    /** Compares new snapshots, and runs the live check of every datacenter now. */
    async checkLive(): Promise<void> {
      await Promise.all([services.health.refresh(), summarizer.compareAllInTurn()]);
      await losses.checks.checkAll();
    },
    /** Creates missing copies now. Runs every 15 seconds. */
    async copy(): Promise<void> {
      // A running round may have started before the caller's last change.
      await copier.idle();
      await copier.runRound();
      await copier.idle();
    },
    /** Records the safeguards, checks for problems and sends notifications now. Runs every minute. */
    async watch(): Promise<void> {
      await services.safeguardRecorder.recordStates();
      await alertChecks.runRound();
      await alertChecks.idle();
    },
  };
}
