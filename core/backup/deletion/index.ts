export { type CopyCondition, hashStream, verifyStoredCopy } from "./read-back.ts";
export { backupPrefix, createDeletion, type DeletionService, testObjectPrefix } from "./service.ts";
