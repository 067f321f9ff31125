export { recordEarlierProofs } from "./earlier-proofs.ts";
export { createEvidenceOperations } from "./operations.ts";
export { createEvidenceStore } from "./store.ts";
