export { createSnapshotToRestoreFinder, type FindSnapshotToRestore } from "./choice/service.ts";
export { createChoiceStore } from "./choice/store.ts";
export { createRestoreOperations } from "./operations.ts";
export { createPreflightChecks } from "./preflight/preflight.ts";
export { createPreflightService } from "./preflights.ts";
export { parseOpenRepairs } from "./repairs/service.ts";
export type { RestoreAnnouncement } from "./run/deps.ts";
export { createRestoreService, type RestoreService } from "./service.ts";
export { createRestoreStore, type RestoreRecord, type RestoreStore } from "./store.ts";
