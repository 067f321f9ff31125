export { createHealthMonitor, type HealthMonitor } from "./health.ts";
export { createClusterOperations } from "./operations.ts";
export { hasNewAddress, hasOtherAddresses } from "./other-addresses.ts";
export { readHealth } from "./read-health.ts";
export { createSeenDatacenters } from "./seen.ts";
export { askServers } from "./server-answers.ts";
export { type ClusterService, createClusterService } from "./service.ts";
export { createClusterStore } from "./store.ts";
export { readCertificate } from "./view.ts";
