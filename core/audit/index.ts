export { readAnchors } from "./anchors.ts";
export { verifyArchive } from "./archive-file.ts";
export { exportName, exportTypes } from "./export.ts";
export type { Receiver } from "./feeds.ts";
export { createAuditOperations } from "./operations.ts";
export { type AuditDeps, type AuditService, type AuditSubject, createAuditService } from "./service.ts";
export { systemRequest, systemSubject } from "./system-subject.ts";
