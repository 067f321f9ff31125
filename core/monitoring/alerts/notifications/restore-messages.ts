import { newDeliveryId } from "#core/kernel/ids.ts";
import { coversDatacenter } from "#core/kernel/operations/scope.ts";
import { createDatacenterLabeler } from "#core/kernel/text/datacenter-label.ts";
import { ensureFullStop } from "#core/kernel/text/sentence.ts";
import { formatUtcShort } from "#core/kernel/text/time-text.ts";
import type { Clock } from "#core/kernel/time/clock.ts";
import type { ChannelKind } from "#core/monitoring/channels/names.ts";
import type { ClusterService } from "#core/platform/clusters/index.ts";
import type { RestoreAnnouncement } from "#core/restore/full/index.ts";
import { removedUnknownText } from "#core/restore/full/names.ts";
import { hasFolders } from "../folders/channel-folders.ts";
import type { AlertStore, ChannelRecord } from "../store.ts";
import type { DeliveryQueue } from "./deliveries.ts";
import { parseChosenAlerts } from "./pending-messages.ts";

/** Only chat and mail. The others open an incident that nothing would close, or are read by programs that only know alerts. */
const getsRestoreMessages: Record<ChannelKind, boolean> = {
  email: true,
  slack: true,
  teams: true,
  ntfy: true,
  pagerduty: false,
  webhook: false,
  heartbeat: false,
  consul: false,
};

/** A channel for critical or chosen alerts only can be a pager. */
const isRestoreRecipient = (restore: RestoreAnnouncement, channel: ChannelRecord): boolean =>
  channel.enabled &&
  !hasFolders(channel) &&
  getsRestoreMessages[channel.kind] &&
  channel.leastSeverity !== "critical" &&
  parseChosenAlerts(channel.onlyJson).length === 0 &&
  coversDatacenter(channel, restore);

/** Tells chat and mail channels about a full restore, because it also removes what other teams have written. */
export function createRestoreNotifier(deps: {
  store: Pick<AlertStore, "listChannels">;
  deliveries: Pick<DeliveryQueue, "startSendingQueued" | "queueMessage">;
  clusters: Pick<ClusterService, "list">;
  /** The URL of the console. */
  link: string;
  clock: Clock;
}) {
  const { store, deliveries, clock } = deps;
  return async (restore: RestoreAnnouncement): Promise<void> => {
    const now = new Date(clock.nowMs());
    const formatLabel = createDatacenterLabeler(
      (await deps.clusters.list()).map(({ id }) => ({ clusterId: id })),
    );
    const text = {
      key: restore.id,
      severity: "notice",
      since: now.toISOString(),
      ...describeRestore(restore, formatLabel(restore), now),
    } as const;
    const link = `${deps.link}/restores/${restore.id}`;
    const channels = (await store.listChannels()).filter((channel) => isRestoreRecipient(restore, channel));
    for (const channel of channels)
      await deliveries.queueMessage(
        channel,
        { id: newDeliveryId(), kind: "restore", alarms: [text], link },
        now,
      );
    if (channels.length > 0) await deliveries.startSendingQueued();
  };
}

function describeRestore(
  restore: RestoreAnnouncement,
  label: string,
  now: Date,
): { title: string; detail: string } {
  const { byName, approvedByName, snapshotTakenAt, returnOf, removed, reason } = restore;
  const to =
    snapshotTakenAt === null ? "" : ` to the ${formatUtcShort(snapshotTakenAt, now.getTime())} UTC snapshot`;
  return {
    title: `${byName} ${returnOf === null ? "restored" : "rolled back"} ${label}${to}.`,
    detail: `${removed?.text ?? removedUnknownText} Reason: ${ensureFullStop(reason)}${approvedByName ? ` Approved by ${approvedByName}.` : ""}`,
  };
}
