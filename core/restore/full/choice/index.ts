// The parts that need no database, for `snapkeep restore`.
export { type RestoreCandidate, chooseSnapshot, missedForMs } from "./choose.ts";
export { createLatestOnlyChoice, describeSnapshotChoice, getSuggestedSnapshot } from "./describe.ts";
