// The checks that need no database, for `snapkeep restore`.

export { addressLines } from "./address-lines.ts";
export { ageLine, unreadableLine } from "./archive-lines.ts";
export { deletedTokenSteps } from "./deleted-tokens-line.ts";
export { aclLines, contentLines } from "./fit-lines.ts";
export { findLateImpact, withDeletedTokens } from "./late-impact.ts";
export { type CheckResult, warningText } from "./line.ts";
export { liveLines } from "./live-lines.ts";
export { otherTrustDomain } from "./origin-line.ts";
export { outsideSteps } from "./outside-lines.ts";
export { primaryLine } from "./primary-line.ts";
export { describeReplaced, type RemovedCounts, replacedIn } from "./replaced-counts.ts";
export { readSnapshotFacts, type SnapshotFacts } from "./snapshot-facts.ts";
export { serversLine } from "./target-lines.ts";
export type { WorkloadImpact } from "./workloads.ts";
export { workloadSteps, workloadsIn } from "./workloads-line.ts";
