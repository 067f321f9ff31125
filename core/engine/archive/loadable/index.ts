export { createLoadCheck } from "./load-check.ts";
export { describeLoadFaults, describeOwnLoad } from "./load-fault-text.ts";
export { findUnknownRecords } from "./unknown-records.ts";
export { judgeLoad, judgeOwnLoad, needsEnterprise } from "./verdict.ts";
export {
  downgradeMode,
  findNewestConsulVersion,
  firstVersionWithoutTokenRules,
  hasDowngradeMode,
  isEnterpriseKind,
  isEnterpriseType,
  keepsOneAuthMethod,
  oneAuthMethodText,
} from "./versions.ts";
