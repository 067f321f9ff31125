export { type ChangedKeys, type ChangedPath, findChangedKeys } from "./changed-keys.ts";
export * from "./contract.ts";
export { countRecords, folderName } from "./counts.ts";
export { compareHistories, type History } from "./histories.ts";
export { agentNodesOf, keptFactsOf } from "./kept-facts.ts";
export { type Earlier, type FoundMissing, findLastHolders } from "./last-holders.ts";
export {
  addKey,
  countKeyGrowth,
  countNewerKeys,
  hasKey,
  isAmong,
  keyNamesIn,
  type ListedKey,
  listKeys,
  rootFolder,
} from "./listed-keys.ts";
export { readManagementLinks } from "./management-tokens.ts";
export { findMissingKeys, type KeyTest, type MissingKeyFinder } from "./missing-keys.ts";
export { createNameSet, hashBytes, type NameSet } from "./name-set.ts";
export { type Outline, outlineOf, outlineWithoutWorkloads } from "./outline.ts";
export { outlineArchive } from "./outline-archive.ts";
export { compareRecords } from "./record-changes.ts";
export { isLasting, recordsOf, versionOf } from "./records.ts";
export { summarizeChanges } from "./summarize.ts";
export { overlapsVault, vaultsIn } from "./vault-paths.ts";
