export type { RestoreComparison, RestoreComparisonSide } from "./compare.ts";
export { type RestoreVerification, type RestoreVerificationInput, verifyRestoredData } from "./verify-restore.ts";
export { sleepOrThrowOnAbort, type FailedRestoreComparison } from "./retry-comparison.ts";
export {
  buildAgentJoinSteps,
  type NextStep,
  type NextStepName,
  nextStepNames,
  toNextSteps,
} from "./next-steps.ts";
export type { RestoreVerdict } from "./verdict.ts";
export {
  verdictDataTexts,
  describeFailedComparison,
  describeRestoreProof,
  isProvenUnchanged,
  type RestoreProof,
} from "./proof-text.ts";
