// The checks that need no database, for `snapkeep restore`.

export { findStoppingWarnings } from "./acceptance.ts";
export { checkServiceAddresses } from "./address-checks.ts";
export { checkSnapshotAge, createUnreadableTargetCheck } from "./archive-state-checks.ts";
export { formatWarningWithName, isWithoutAcls, type PreflightCheckResult } from "./check-result.ts";
export { checkAclAccess, checkLoadableBeforeSending, checkSnapshotContents } from "./compatibility-checks.ts";
export {
  buildDeletedTokenSteps,
  checkRevokedTokens,
  listCountedTokenIds,
  listTokenIds,
  readTokenIds,
} from "./deleted-tokens-check.ts";
export { isEmptyDatacenter, markExpectedWarnings } from "./empty-target.ts";
export { decidePeeringAndCaSteps } from "./external-system-checks.ts";
export { findWorkloadAndTokenImpact, replaceDeletedTokenChecks } from "./late-impact.ts";
export { checkAgainstLiveData } from "./live-data-checks.ts";
export { otherTrustDomain } from "./origin-check.ts";
export { checkReplicatedRecords } from "./primary-check.ts";
export { describeReplacedRecords, type RemovedCounts, toReplacedCounts } from "./replaced-counts.ts";
export { readServersVersion } from "./servers-version.ts";
export { findAccessorBySecretFingerprint, readSnapshotFacts, type SnapshotFacts } from "./snapshot-facts.ts";
export { resolveSnapshotVersion } from "./snapshot-version.ts";
export { checkServerHealth, twoVotersReason } from "./target-checks.ts";
export type { WorkloadImpact } from "./workloads.ts";
export { buildWorkloadSteps, findWorkloadImpactInChecks } from "./workloads-check.ts";
