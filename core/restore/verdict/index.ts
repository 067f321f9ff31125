export type { Examination, Side } from "./compare.ts";
export { type ExaminationResult, type Examined, examine } from "./examine.ts";
export { sleepOrThrowOnAbort, type Unexamined } from "./examine-until.ts";
export { joinSteps, type NextStep, type NextStepName, nextStepNames, toNextSteps } from "./next-steps.ts";
export type { RestoreVerdict } from "./verdict.ts";
export {
  dataWords,
  describeFailedComparison,
  describeRestoreProof,
  isUnchanged,
  type Proof,
} from "./words.ts";
