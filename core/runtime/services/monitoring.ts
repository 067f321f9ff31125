import { createSnapshotSequence } from "#core/inspect/changes/index.ts";
import { createSupervisor } from "#core/kernel/workers/supervisor.ts";
import {
  createAlertService,
  createSilenceService,
  createSystemStatusReader,
} from "#core/monitoring/alerts/index.ts";
import { createDatacenterService, createDatacenterStore } from "#core/monitoring/datacenters/index.ts";
import {
  createProtectionService,
  createProtectionStore,
  createSafeguardRecorder,
  createSafeguardRecordStore,
} from "#core/monitoring/protection/index.ts";
import type { FindSnapshotToRestore } from "#core/restore/full/index.ts";
import { createProxyWatch } from "../api/proxy-watch.ts";
import type { DatabaseBackupServices } from "./database-backups.ts";
import type { DestinationServices } from "./destinations.ts";
import type { InspectionServices } from "./inspection.ts";
import type { NotificationServices } from "./notifications.ts";
import type { SnapshotServices } from "./snapshots.ts";

type Deps = SnapshotServices &
  NotificationServices &
  InspectionServices &
  DestinationServices &
  DatabaseBackupServices & { findToRestore: FindSnapshotToRestore };

/** Alerts, the protection of each datacenter, and its status. */
export function wireMonitoring(deps: Deps) {
  const { box, clock, db, env, log } = deps;
  const { changes, clusters, contents, deliveries, detectSharedLoss, drivers, findToRestore } = deps;
  const { health, heartbeats, link, listingTimes, losses, managed } = deps;
  const { outages, readSettings, snapshots, targets, whyLossNeeds } = deps;
  const { alertStore, changeStore, copyStore } = deps;
  const proxy = createProxyWatch({ clock, db, log, trustedHops: env.SNAPKEEP_TRUSTED_PROXIES });
  const facts = createSystemStatusReader({
    clusters,
    health,
    snapshots,
    drivers,
    listingTimes,
    clock,
    copyStore,
    archives: deps.deletion.archives,
  });
  const protection = createProtectionService({
    readSettings,
    detectSharedLoss,
    clock,
    store: createProtectionStore(db),
    copyStore,
  });
  const safeguardRecorder = createSafeguardRecorder({
    store: createSafeguardRecordStore(db),
    protection,
    health,
    snapshots,
    clock,
    log,
  });
  const supervisor = createSupervisor({ clock, log });
  const alerts = createAlertService({
    deliveries,
    heartbeats,
    clusters,
    managed,
    link,
    targets,
    box,
    clock,
    supervisor,
    store: alertStore,
    facts: facts.readCached,
  });
  const silences = createSilenceService({ clusters, clock, store: alertStore, facts: facts.readCached });
  const datacenters = createDatacenterService({
    snapshots,
    losses,
    outages,
    health,
    findToRestore,
    readLastWriteTimes: deps.partialRestoreStore.readLastWriteTimes,
    clusters,
    whyLossNeeds,
    contents,
    changes,
    clock,
    log,
    alerts,
    protection,
    store: createDatacenterStore(db),
    goodAmong: changeStore.filterGoodIds,
    findPreviousSnapshot: createSnapshotSequence({ store: changeStore, snapshots, health })
      .findPreviousSnapshot,
  });
  return { proxy, supervisor, facts, protection, safeguardRecorder, alerts, silences, datacenters };
}
