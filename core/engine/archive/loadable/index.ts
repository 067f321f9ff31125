export { createLoadCheck } from "./load-check.ts";
export { findUnknownRecords } from "./unknown-records.ts";
export { judgeLoad, judgeOwnLoad, needsEnterprise } from "./verdict.ts";
export {
  downgradeMode,
  hasDowngradeMode,
  isEnterpriseKind,
  isEnterpriseType,
  keepsOneAuthMethod,
  newestOf,
  oneAuthMethodText,
  tokenRulesGone,
} from "./versions.ts";
export { describeLoadFaults, describeOwnLoad } from "./words.ts";
