import {
  createCopyStore,
  type DestinationRecord,
  type Drivers,
  toCopyRetention,
} from "#core/backup/destinations/index.ts";
import { isDatabaseRecipient } from "#core/backup/destinations/names.ts";
import { createRetentionStore } from "#core/backup/retention/index.ts";
import { ruleNames } from "#core/backup/retention/names.ts";
import { createScheduleStore } from "#core/backup/schedules/index.ts";
import type { Database } from "#core/engine/db/index.ts";
import { type DriverConfig, formatDestinationLocation } from "#core/engine/storage/contract.ts";
import type { SecretBox } from "#core/kernel/encryption/secret-box.ts";
import {
  type ChannelRecord,
  createAlertStore,
  formatChannelTarget,
  hasFolders,
  listSubscribedAlerts,
  tryDecryptChannelConfig,
} from "#core/monitoring/alerts/index.ts";
import type { ChannelConfig } from "#core/monitoring/channels/contract.ts";
import type { ClusterView } from "#core/platform/clusters/contract.ts";
import type { ClusterService } from "#core/platform/clusters/index.ts";
import { pickMonitoringSettings } from "#core/platform/clusters/names.ts";
import { createDrillStore } from "#core/restore/drills/index.ts";
import type {
  ChannelSettings,
  ClusterSettings,
  DestinationSettings,
  ObjectLockSetting,
  ProtectionSettings,
  ScheduleSettings,
  SettingRowVersion,
} from "./protection.ts";

/** Reads all settings with six queries. Inside a transaction, it sees the changes made there. */
export function createProtectionSettingsReader(deps: {
  db: Database;
  box: SecretBox;
  clusters: Pick<ClusterService, "list">;
  drivers: Pick<Drivers, "computeRecoveryKitId" | "tryDecryptConfig">;
}): () => Promise<ProtectionSettings> {
  const { db, box, clusters, drivers } = deps;
  const schedules = createScheduleStore(db);
  const retention = createRetentionStore(db);
  const copies = createCopyStore(db);
  const alerts = createAlertStore(db);
  const drills = createDrillStore(db);
  return async () => ({
    clusters: (await clusters.list()).map(toCluster),
    schedules: (await schedules.list()).map(toSchedule),
    drillSchedules: (await drills.listSchedules(null)).map(toSchedule),
    retentions: (await retention.list()).map((row) => ({
      ...pick(row, "clusterId", "datacenter", ...ruleNames, "leastDays", "timeZone", "enabled"),
      ...toRowVersion(row),
    })),
    destinations: (await copies.listDestinations()).map((row) => ({
      ...toDestination(row, drivers.tryDecryptConfig(row)),
      recoveryKit: drivers.computeRecoveryKitId(row),
      // Snapkeep doesn't back up PostgreSQL.
      getsDatabase: db.dialect.database === "sqlite" && isDatabaseRecipient(row),
    })),
    channels: (await alerts.listChannels())
      .filter((row) => !hasFolders(row))
      .map((row) => toChannel(row, tryDecryptChannelConfig(box, row))),
  });
}

/** Other columns, such as the last editor, must not make two settings differ. */
const pick = <Row, Name extends keyof Row>(row: Row, ...names: Name[]): Pick<Row, Name> =>
  Object.fromEntries(names.map((name) => [name, row[name]])) as Pick<Row, Name>;

const toRowVersion = ({ id, updatedAt }: { id: string; updatedAt: Date }): SettingRowVersion => ({
  id,
  updatedAt: updatedAt.toISOString(),
});

const toCluster = (cluster: ClusterView): ClusterSettings => ({
  ...pick(cluster, "id", "updatedAt", "name", "addresses", "tlsServerName", "tlsVerify", "watchedFolders"),
  ...pickMonitoringSettings(cluster),
  requiresApproval: cluster.restoreApproval === "second-person",
});

const toSchedule = (row: Omit<ScheduleSettings, "updatedAt"> & { updatedAt: Date }): ScheduleSettings => ({
  ...pick(row, "clusterId", "datacenter", "cron", "timeZone", "enabled"),
  ...toRowVersion(row),
});

const toDestination = (
  row: DestinationRecord,
  config: DriverConfig | null,
): Omit<DestinationSettings, "getsDatabase" | "recoveryKit"> => ({
  ...pick(row, "name", "clusterId", "datacenter", "enabled", "giveUpDays", "checkDays"),
  ...toRowVersion(row),
  ...toCopyRetention(row),
  location: config && formatDestinationLocation(config),
  lock: toObjectLock(config),
});

function toChannel(row: ChannelRecord, config: ChannelConfig | null): ChannelSettings {
  const alerts = listSubscribedAlerts(row);
  return {
    ...pick(row, "name", "kind", "clusterId", "enabled"),
    ...toRowVersion(row),
    // A channel for all clusters gets the alerts of all datacenters. Only a heartbeat can be limited to a name.
    datacenter: row.clusterId === null && alerts.size > 0 ? null : row.datacenter,
    recipient: config && toRecipientKey(config),
    host: config === null ? "" : formatChannelTarget(config),
    alerts,
  };
}

function toObjectLock(config: DriverConfig | null): ObjectLockSetting | null {
  if (config?.kind !== "s3") return null;
  const days = config.lockBy === "rules" ? "rules" : config.lockDays;
  return days === 0 ? null : { days, isFinal: config.lockMode === "COMPLIANCE" };
}

/** Without passwords, tokens and certificates, so that they can be renewed at once. */
function toRecipientKey(config: ChannelConfig): string {
  if (config.kind === "email") return `email ${config.host} ${config.to}`;
  if (config.kind === "consul") return `consul ${config.address ?? ""} ${config.service}`;
  const url = new URL(config.url);
  url.password = "";
  return `${config.kind} ${url.href} ${config.kind === "pagerduty" ? config.routingKey : ""}`;
}
