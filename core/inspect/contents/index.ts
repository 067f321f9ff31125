export { comparedSnapshotsMax, missingWithinMs } from "./key-history.ts";
export { createContentsOperations, judgeValues } from "./operations.ts";
export { folderLabel, keyLabel } from "./rows.ts";
export { type ContentsService, createContentsService, findRecord } from "./service.ts";
