export { createScheduleClock } from "./clock.ts";
export { computeRpoMinutes } from "./rpo.ts";
export { createRpoHistory, type RpoRecord } from "./rpo-history.ts";
export { createCurrentRpoResolver } from "./current-rpos.ts";
export { createScheduleOperations } from "./operations.ts";
export { createScheduleService } from "./service.ts";
export { createScheduleStore } from "./store.ts";
