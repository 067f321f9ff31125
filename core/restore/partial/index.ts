export type { PlanApplier } from "./approval.ts";
export { createHiddenKeysError, streamLiveKeys } from "./keys/list-keys.ts";
export { isLock } from "./keys/locks.ts";
export { type LiveKeyResult, type PlanConnection, readLiveKeys } from "./keys/read-keys.ts";
export { listRevertedFolders, listRevertSelections, listWhollyRevertedFolders } from "./names.ts";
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
export { requestPlanApproval } from "./request-approval.ts";
export { readApprovalRequests } from "./requests.ts";
export { describeComparison, describeDoubts } from "./revert/compare.ts";
export {
  computeValuesExpiryMs,
  parseSelections,
  parseStoredPlanFacts,
  type StoredPlanFacts,
} from "./rows.ts";
export {
  keyToLatin1,
  latin1ToKey,
  toBulkChoice,
  toKindAndIdentity,
  toListedKeyName,
  toRevertChoice,
} from "./selection/selection.ts";
export {
  formatListedWrites,
  formatPartialRestoreLabel,
  formatSelectionNames,
} from "./selection/selection-names.ts";
export { chooseAppliedTense, describePlanWrites } from "./sentence.ts";
export { createPartialRestoreService, type PartialRestoreService } from "./service.ts";
export { createPartialRestoreStore, type PartialRestoreRecord, type PartialRestoreStore } from "./store.ts";
export { listUndos } from "./undos.ts";
