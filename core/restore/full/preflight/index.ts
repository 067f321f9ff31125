// The checks that need no database, for `snapkeep restore`.

export { checkServiceAddresses } from "./address-lines.ts";
export { checkSnapshotAge, createUnreadableTargetCheck } from "./archive-lines.ts";
export { buildDeletedTokenSteps } from "./deleted-tokens-line.ts";
export { checkAclAccess, checkSnapshotContents } from "./fit-lines.ts";
export { findLateImpact, withDeletedTokens } from "./late-impact.ts";
export { type PreflightCheckResult, formatWarningWithName } from "./line.ts";
export { checkAgainstLiveData } from "./live-lines.ts";
export { otherTrustDomain } from "./origin-line.ts";
export { decidePeeringAndCaSteps } from "./outside-lines.ts";
export { checkReplicatedRecords } from "./primary-line.ts";
export { describeReplacedRecords, type RemovedCounts, toReplacedCounts } from "./replaced-counts.ts";
export { readSnapshotFacts, type SnapshotFacts } from "./snapshot-facts.ts";
export { checkServerHealth } from "./target-lines.ts";
export type { WorkloadImpact } from "./workloads.ts";
export { buildWorkloadSteps, findWorkloadImpactInChecks } from "./workloads-line.ts";
