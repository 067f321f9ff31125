export type { Examination, Side } from "./compare.ts";
export { type ExaminationResult, type Examined, examine } from "./examine.ts";
export { pause, type Unexamined } from "./examine-until.ts";
export { joinSteps, type NextStep, type NextStepName, nextStepNames, toNextSteps } from "./next-steps.ts";
export type { RestoreVerdict } from "./verdict.ts";
export { dataWords, isUnchanged, type Proof, proofOf, unexaminedText } from "./words.ts";
