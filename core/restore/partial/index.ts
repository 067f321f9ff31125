export { createPartialRestoreOperations } from "./operations.ts";
export { removedByUndo } from "./removed-by-undo.ts";
export { parseFacts, parseSelections } from "./rows.ts";
export { selectionNames } from "./selection-names.ts";
export { createPartialRestoreService } from "./service.ts";
export { createPartialRestoreStore, type PartialRestoreStore } from "./store.ts";
