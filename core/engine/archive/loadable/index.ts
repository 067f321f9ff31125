export { createLoadCheck } from "./load-check.ts";
export { findUnknownRecords } from "./unknown-records.ts";
export { judgeLoad, judgeOwnLoad, needsEnterprise } from "./verdict.ts";
export {
  downgradeMode,
  findNewestConsulVersion,
  hasDowngradeMode,
  isEnterpriseKind,
  isEnterpriseType,
  keepsOneAuthMethod,
  oneAuthMethodText,
  firstVersionWithoutTokenRules,
} from "./versions.ts";
export { describeLoadFaults, describeOwnLoad } from "./load-fault-text.ts";
