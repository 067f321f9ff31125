export { isLock } from "./locks.ts";
export { createPartialRestoreOperations } from "./operations.ts";
export { tooMuch } from "./plan-archive.ts";
export { removedByUndo } from "./removed-by-undo.ts";
export { parseFacts, parseSelections } from "./rows.ts";
export { toBulkChoice } from "./selection.ts";
export { labelOf, selectionNames } from "./selection-names.ts";
export { createPartialRestoreService, type PartialRestoreService } from "./service.ts";
export { createPartialRestoreStore, type PartialRestoreStore } from "./store.ts";
