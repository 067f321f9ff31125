import type { SnapshotChange } from "#core/inspect/changes/contract.ts";
import { newDeliveryId } from "#core/kernel/ids.ts";
import { coversDatacenter } from "#core/kernel/operations/scope.ts";
import { formatChangeCounts } from "#core/kernel/text/change-text.ts";
import { createDatacenterLabeler } from "#core/kernel/text/datacenter-label.ts";
import type { Clock } from "#core/kernel/time/clock.ts";
import type { ClusterService } from "#core/platform/clusters/index.ts";
import { hasFolders } from "../folders/channel-folders.ts";
import type { AlertStore, ChannelRecord } from "../store.ts";
import type { DeliveryQueue } from "./deliveries.ts";

/**
 * Sends the changes in a new snapshot to webhooks that ask for them. They only get numbers, because Snapkeep can't
 * check who can read names of keys behind a webhook.
 */
export function createSnapshotSummaryNotifier(deps: {
  store: AlertStore;
  deliveries: DeliveryQueue;
  clusters: Pick<ClusterService, "list">;
  /** The URL of the console. */
  link: string;
  clock: Clock;
}) {
  const { store, deliveries, link, clock } = deps;
  const wantsSnapshotSummaries = (channel: ChannelRecord): boolean => {
    if (!channel.enabled || hasFolders(channel) || channel.kind !== "webhook") return false;
    const config = deliveries.readChannelConfig(channel);
    return config.kind === "webhook" && config.summaries === "on";
  };
  return async (change: SnapshotChange): Promise<void> => {
    const { snapshotId, takenAt, clusterId, datacenter, before, added, changed, removed } = change;
    const counts = { added, changed, removed };
    const kinds = change.kinds.map(({ churn: _, ...kind }) => kind);
    const clusters = (await deps.clusters.list()).map(({ id, name }) => ({
      clusterId: id,
      clusterName: name,
    }));
    const title = `Snapshot of ${createDatacenterLabeler(clusters)(change)}: ${formatChangeCounts(counts)}`;
    const channels = (await store.listChannels()).filter(
      (channel) => coversDatacenter(channel, change) && wantsSnapshotSummaries(channel),
    );
    for (const channel of channels) {
      const message = {
        id: newDeliveryId(),
        kind: "snapshot" as const,
        alarms: [{ key: snapshotId, severity: "notice" as const, title, detail: "", since: takenAt }],
        snapshot: { snapshotId, takenAt, clusterId, datacenter, before, ...counts, kinds },
        link: new URL(`/snapshots/${snapshotId}`, link).href,
      };
      await deliveries.queueMessage(channel, message, new Date(clock.nowMs()));
    }
    if (channels.length > 0) await deliveries.startSendingQueued();
  };
}
