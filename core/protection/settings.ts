import type { ChannelConfig } from "#core/channels/contract.ts";
import type { ClusterView } from "#core/clusters/contract.ts";
import type { ClusterService } from "#core/clusters/index.ts";
import { createCopyStore, keepingOf, type Places } from "#core/copies/index.ts";
import type { Database } from "#core/db/index.ts";
import type { SecretBox } from "#core/kernel/secret-box.ts";
import { alertsOf, createNotificationStore, knownChannelConfig } from "#core/notifications/index.ts";
import { createRetentionStore } from "#core/retention/index.ts";
import { createScheduleStore } from "#core/schedules/index.ts";
import { type PlaceConfig, placeWords } from "#core/storage/contract.ts";
import type { ClusterSettings, Lock, Settings } from "./protection.ts";

/** Reads all settings with five queries. Inside a transaction, it sees the changes made there. */
export function createSettingsReader(deps: {
  db: Database;
  box: SecretBox;
  clusters: Pick<ClusterService, "list">;
  places: Pick<Places, "knownConfigOf">;
}): () => Promise<Settings> {
  const { db, box, clusters, places } = deps;
  const [schedules, retention] = [createScheduleStore(db), createRetentionStore(db)];
  const [copies, notifications] = [createCopyStore(db), createNotificationStore(db)];
  return async () => ({
    clusters: (await clusters.list()).map(toClusterSettings),
    schedules: await schedules.list(),
    retentions: await retention.list(),
    destinations: (await copies.destinations()).map((row) => {
      const config = places.knownConfigOf(row);
      return { ...row, ...keepingOf(row), location: config && placeWords(config), lock: lockOf(config) };
    }),
    channels: (await notifications.channels()).map((row) => {
      const config = knownChannelConfig(box, row);
      const alerts = alertsOf(row);
      return {
        ...row,
        // A channel for all clusters gets the alerts of all datacenters.
        datacenter: row.clusterId === null && alerts.size > 0 ? null : row.datacenter,
        recipient: config && recipientOf(config),
        alerts,
      };
    }),
  });
}

const toClusterSettings = (cluster: ClusterView): ClusterSettings => ({
  ...cluster,
  requiresApproval: cluster.restoreApproval === "second-person",
});

function lockOf(config: PlaceConfig | null): Lock | null {
  if (config?.kind !== "s3") return null;
  const days = config.lockBy === "rules" ? "rules" : config.lockDays;
  return days === 0 ? null : { days, isFinal: config.lockMode === "COMPLIANCE" };
}

/** Without passwords, tokens and certificates, so that they can be renewed at once. */
function recipientOf(config: ChannelConfig): string {
  if (config.kind === "email") return `email ${config.host} ${config.to}`;
  if (config.kind === "consul") return `consul ${config.address ?? ""} ${config.service}`;
  return `${config.kind} ${config.url} ${config.kind === "pagerduty" ? config.routingKey : ""}`;
}
