export { createDrillOperations } from "./operations.ts";
export { computeProofLimitDays } from "./proof-limit.ts";
export { createDrillSchedule } from "./schedule.ts";
export { createDrillService } from "./service.ts";
export { createDrillStore, type DrillStore } from "./store.ts";
