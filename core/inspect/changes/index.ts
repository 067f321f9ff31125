export { createCountStore, storedCounts } from "./count-store.ts";
export { createGrowth, type Growth } from "./growth.ts";
export { detectSizeJump, type SizeChange } from "./growth-rule.ts";
export { createEarlierSnapshots } from "./losses/earlier-snapshots.ts";
export { createLossHolds } from "./losses/holds.ts";
export { type IndexDeps, openIndex } from "./losses/inventory.ts";
export {
  getLargestLossParts,
  isLarge,
  isNews,
  isNotice,
  keptMs as lossKeptMs,
  newsMs as lossNewsMs,
  type StoredLoss,
} from "./losses/loss.ts";
export { parseCountedFolder, toCountName } from "./losses/lost-counts.ts";
export { createMarkOperations, markAsIntended } from "./losses/mark-operations.ts";
export { createLossOperations } from "./losses/operations.ts";
export { readLinkedAclIds } from "./losses/record-names.ts";
export { createLossReports, type LargeLoss, type LossReports, type LossState } from "./losses/reports.ts";
export { createLosses, type Losses } from "./losses/service.ts";
export { createLossStore } from "./losses/store.ts";
export { upgradeLosses } from "./losses/upgrade.ts";
export { type ShownLoss, toRestorableSnapshot, toSnapshotMoment } from "./losses/views.ts";
export { describeLostCounts, describeMissingRecords } from "./losses/words.ts";
export { createChangeOperations } from "./operations.ts";
export { parseKinds, toChange } from "./rows.ts";
export { createRoutine, routineMs, type Unusual } from "./rule/amounts.ts";
export {
  type Counted,
  type Explanation,
  fewerLeast,
  findLost,
  isFull,
  isLargeFall,
  withoutExplained,
} from "./rule/counts.ts";
export { hasReturnedRecords, type LossOutline } from "./search/returned.ts";
export { createSecondLooks } from "./search/second-look.ts";
export { type ChangeService, createChangeService, findSingleDatacenter, parseSince } from "./service.ts";
export { type ChangeStore, createChangeStore } from "./store.ts";
export { createSummaries } from "./summaries.ts";
export { createUsualCounts, type OwnWrites } from "./usual-counts.ts";
