export { createDeliveries, knownChannelConfig } from "./deliveries.ts";
export { createHeartbeats } from "./heartbeats.ts";
export { createNotificationOperations } from "./operations.ts";
export { alertsOf } from "./pending-messages.ts";
export { createNotificationService } from "./service.ts";
export { createSnapshotSummaries } from "./snapshot-summaries.ts";
export { createNotificationStore } from "./store.ts";
export { createStatusReader, type DatacenterStatus } from "./system-status.ts";
export { createWatch } from "./watch.ts";
