export { createScheduleRunner } from "./clock.ts";
export { createCurrentRpoResolver } from "./current-rpos.ts";
export { createScheduleOperations } from "./operations.ts";
export { computeRpoMinutes } from "./rpo.ts";
export { createRpoHistory, type RpoRecord } from "./rpo-history.ts";
export { createScheduleService } from "./service.ts";
export { createScheduleStore } from "./store.ts";
