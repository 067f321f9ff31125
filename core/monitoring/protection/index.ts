export { createApprovalGuard } from "./approval-guard.ts";
export { createProtectionOperations } from "./operations.ts";
export { createSafeguardRecordStore } from "./record-store.ts";
export { createSafeguardRecorder } from "./recorder.ts";
export { createProtectionService, type ProtectionService } from "./service.ts";
export { createProtectionSettingsReader } from "./settings.ts";
export { createProtectionStore } from "./store.ts";
export { findWeakenings } from "./weakenings.ts";
