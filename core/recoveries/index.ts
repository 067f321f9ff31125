export { createRecoveryOperations } from "./operations.ts";
export { removedByUndo } from "./removed-by-undo.ts";
export { parseFacts, parseSelections } from "./rows.ts";
export { selectionNames } from "./selection-names.ts";
export { createRecoveryService } from "./service.ts";
export { createRecoveryStore, type RecoveryStore } from "./store.ts";
