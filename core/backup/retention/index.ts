export { assertKeepsSomething } from "./assert-rules.ts";
export { type LossHoldFinder, loadSharedHoldFinder, type SharedHoldDeps } from "./holds.ts";
export { createKeptOperations } from "./kept-operations.ts";
export { createOutdatedDatabaseGuard, type OldDatabase, type OldDatabaseCause } from "./old-database.ts";
export { createOutlookOperations, createRetentionOperations } from "./operations.ts";
export { createOutlook } from "./outlook.ts";
export {
  findGuaranteedKeepTime,
  planRetention,
  type RetentionCandidate,
  type RetentionRules,
} from "./plan.ts";
export { createRetentionService, type RetentionService } from "./service.ts";
export { type ClockReadings, withSnapshotClocks } from "./snapshot-clocks.ts";
export { createRetentionStore } from "./store.ts";
export { createSweep } from "./sweep.ts";
