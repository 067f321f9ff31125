// The parts that need no database, for `snapkeep restore`.
export { chooseSnapshot, missedForMs, type RestoreCandidate } from "./choose.ts";
export { createLatestOnlyChoice, describeSnapshotChoice, getSuggestedSnapshot } from "./describe.ts";
