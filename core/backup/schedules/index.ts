export { createScheduleClock } from "./clock.ts";
export { createScheduleOperations } from "./operations.ts";
export { createScheduleService, type ScheduleService } from "./service.ts";
export { createScheduleStore } from "./store.ts";
