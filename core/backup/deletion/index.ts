export { type CopyCondition, readBack } from "./read-back.ts";
export { backupPrefix, createDeletion, type Deletion, trialPrefix } from "./service.ts";
