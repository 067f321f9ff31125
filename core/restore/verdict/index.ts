export type { RestoreComparison, RestoreComparisonSide } from "./compare.ts";
export {
  buildAgentJoinSteps,
  type NextStep,
  type NextStepName,
  nextStepNames,
  toNextSteps,
} from "./next-steps.ts";
export {
  describeFailedComparison,
  describeRestoreProof,
  isProvenUnchanged,
  isRestoreUnanswered,
  lateRestoreMs,
  type RestoreProof,
  verdictDataTexts,
} from "./proof-text.ts";
export { type FailedRestoreComparison, sleepOrThrowOnAbort } from "./retry-comparison.ts";
export { isRoutineWarning } from "./routine-warnings.ts";
export type { RestoreVerdict } from "./verdict.ts";
export {
  type RestoreVerification,
  type RestoreVerificationInput,
  takeSnapshotAndCompare,
  verifyRestoredData,
} from "./verify-restore.ts";
