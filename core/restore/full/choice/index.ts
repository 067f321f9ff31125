// The parts that need no database, for `snapkeep restore`.
export { type Candidate, chooseSnapshot, missedForMs } from "./choose.ts";
export { createLatestOnlyChoice, describeChoice, getSuggestedSnapshot } from "./describe.ts";
