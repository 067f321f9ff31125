export { createScheduleClock } from "./clock.ts";
export { computeRpoMinutes } from "./objective.ts";
export { createObjectiveHistory, type ObjectiveRecord } from "./objective-history.ts";
export { createObjectives } from "./objectives-in-force.ts";
export { createScheduleOperations } from "./operations.ts";
export { createScheduleService } from "./service.ts";
export { createScheduleStore } from "./store.ts";
