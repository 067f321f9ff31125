export { type CopyCondition, readBackCopy } from "./read-back.ts";
export { backupPrefix, createDeletion, type DeletionService, testObjectPrefix } from "./service.ts";
