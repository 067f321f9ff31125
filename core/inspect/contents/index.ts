export { comparedSnapshotsMax, missingWithinMs } from "./key-history.ts";
export { createContentsOperations, judgeValues } from "./operations.ts";
export { keyLabel } from "./rows.ts";
export { type ContentsService, createContentsService, findRecord } from "./service.ts";
