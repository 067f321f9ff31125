export { isLock } from "./keys/locks.ts";
export { type LiveKeyResult, readLiveKeys } from "./keys/read-keys.ts";
export { createPartialRestoreOperations } from "./operations.ts";
export { estimateRemovedByUndo } from "./outcome/removed-by-undo.ts";
export { takeSnapshotsAfterRestores } from "./outcome/snapshot-after.ts";
export { readDeletedItems } from "./plan-files/deleted-items.ts";
export { createPartialRestoreFiles, type PartialRestoreFiles } from "./plan-files/files.ts";
export { readWrittenItems, type WrittenItem } from "./plan-files/written-items.ts";
export { createSelectionTooLargeError, toWantedRecord, type WantedRecord } from "./planning/plan-archive.ts";
export { formatQuotedNames, quotedNamesMax } from "./planning/plan-notes.ts";
export { compareStoredRecords, type LinkNames } from "./records/compare-stored.ts";
export { hasSameName } from "./records/find-same.ts";
export { parseSelections, parseStoredPlanFacts } from "./rows.ts";
export { toBulkChoice, toKindAndIdentity } from "./selection/selection.ts";
export {
  formatListedWrites,
  formatPartialRestoreLabel,
  formatSelectionNames,
} from "./selection/selection-names.ts";
export { chooseAppliedTense, describePlanWrites } from "./sentence.ts";
export { createPartialRestoreService, type PartialRestoreService } from "./service.ts";
export { createPartialRestoreStore, type PartialRestoreStore } from "./store.ts";
export { listUndos } from "./undos.ts";
