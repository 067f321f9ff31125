import {
  createDeliveryQueue,
  createHeartbeats,
  createRestoreNotifier,
  createSnapshotSummaryNotifier,
} from "#core/monitoring/alerts/index.ts";
import type { SnapshotServices } from "./snapshots.ts";

export type NotificationServices = ReturnType<typeof wireNotifications>;

/** Everything that sends messages to channels. */
export function wireNotifications(deps: SnapshotServices) {
  const { box, clock, db, log } = deps;
  const { alertStore: store, baseUrl, clusters, isRehearsal, managed, retentionStore, targets } = deps;
  const link = `${baseUrl}/alerts`;
  const deliveries = createDeliveryQueue({ store, managed, targets, isRehearsal, box, clock, log });
  const heartbeats = createHeartbeats({
    store,
    clusters,
    targets,
    isRehearsal,
    clock,
    deliveries,
    yieldedDestination: () => retentionStore.findDestinationUsedElsewhere(db.prisma),
  });
  const sendSummary = createSnapshotSummaryNotifier({ store, clusters, clock, link: baseUrl, deliveries });
  const announceRestore = createRestoreNotifier({ store, clusters, clock, link: baseUrl, deliveries });
  return { announceRestore, link, deliveries, heartbeats, sendSummary };
}
