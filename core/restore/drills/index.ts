export { createDrillOperations } from "./operations.ts";
export { createDrillSchedule } from "./schedule.ts";
export { createDrillService } from "./service.ts";
export { createDrillStore, type DrillStore } from "./store.ts";
