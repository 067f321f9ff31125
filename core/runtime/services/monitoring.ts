import { createSupervisor } from "#core/kernel/supervisor.ts";
import { createAlertService, createSilences, createStatusReader } from "#core/monitoring/alerts/index.ts";
import { createDatacenterService, createDatacenterStore } from "#core/monitoring/datacenters/index.ts";
import { createProtectionService, createProtectionStore } from "#core/monitoring/protection/index.ts";
import type { FindToRestore } from "#core/restore/full/index.ts";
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
  DatabaseBackupServices & { findToRestore: FindToRestore };

/** Alerts, the protection of each datacenter, and its verdict. */
export function wireMonitoring(deps: Deps) {
  const { db, env, stores } = deps;
  const proxy = createProxyWatch({ ...deps, trustedHops: env.SNAPKEEP_TRUSTED_PROXIES });
  const facts = createStatusReader({ ...deps, copies: stores.copies });
  const protection = createProtectionService({
    ...deps,
    store: createProtectionStore(db),
    copies: stores.copies,
  });
  const supervisor = createSupervisor(deps);
  const alerts = createAlertService({ ...deps, supervisor, store: stores.alerts, facts: facts.recent });
  const silences = createSilences({ ...deps, store: stores.alerts, facts: facts.recent });
  const datacenters = createDatacenterService({
    ...deps,
    alerts,
    protection,
    store: createDatacenterStore(db),
    goodAmong: stores.changes.goodAmong,
  });
  return { proxy, supervisor, facts, protection, alerts, silences, datacenters };
}
