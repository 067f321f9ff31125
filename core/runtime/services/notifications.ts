import {
  createDeliveries,
  createHeartbeats,
  createRestoreMessages,
  createSnapshotSummaries,
} from "#core/monitoring/alerts/index.ts";
import type { SnapshotServices } from "./snapshots.ts";

export type NotificationServices = ReturnType<typeof wireNotifications>;

/** Everything that sends messages to channels. */
export function wireNotifications(deps: SnapshotServices) {
  const { baseUrl, db, stores } = deps;
  const link = `${baseUrl}/alerts`;
  const notifying = { ...deps, store: stores.alerts, link };
  const deliveries = createDeliveries(notifying);
  const heartbeats = createHeartbeats({
    ...notifying,
    deliveries,
    yieldedDestination: () => stores.retention.destinationInUse(db.prisma),
  });
  const sendSummary = createSnapshotSummaries({ ...notifying, link: baseUrl, deliveries });
  const announceRestore = createRestoreMessages({ ...notifying, link: baseUrl, deliveries });
  return { announceRestore, link, deliveries, heartbeats, sendSummary };
}
