export { createLoadCheck } from "./load-check.ts";
export { describeLoadFaults, describeSameVersionLoadProblem } from "./load-fault-text.ts";
export { findSnapshotVersion, listCurrentServerVersions } from "./server-versions.ts";
export { findUnknownRecords } from "./unknown-records.ts";
export { judgeLoad, judgeLoadOnSourceVersion, needsEnterprise } from "./verdict.ts";
export {
  downgradeMode,
  findFirstVersionWithRecords,
  firstVersionWithoutTokenRules,
  hasDowngradeMode,
  isEnterpriseKind,
  isEnterpriseType,
  mayKeepOnlyOneAuthMethod,
  oneAuthMethodText,
} from "./versions.ts";
