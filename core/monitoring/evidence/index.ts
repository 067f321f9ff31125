export { createEvidenceOperations } from "./operations.ts";
export { createEvidenceStore } from "./store.ts";
