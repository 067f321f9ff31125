export { createApprovalGuard } from "./approval-guard.ts";
export { createProtectionOperations } from "./operations.ts";
export { createProtectionService, type ProtectionService } from "./service.ts";
export { createProtectionSettingsReader } from "./settings.ts";
export { createProtectionStore } from "./store.ts";
export { findWeakenings } from "./weakenings.ts";
