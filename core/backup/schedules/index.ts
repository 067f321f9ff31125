export { createScheduleClock } from "./clock.ts";
export { computeRpoMinutes } from "./objective.ts";
export { createRpoHistory, type RpoRecord } from "./objective-history.ts";
export { createCurrentRpoResolver } from "./objectives-in-force.ts";
export { createScheduleOperations } from "./operations.ts";
export { createScheduleService } from "./service.ts";
export { createScheduleStore } from "./store.ts";
