export {
  countAbsentKeys,
  countKeyGrowth,
  countNewerKeys,
  findAbsentPaths,
  hasKey,
  type KeyNames,
  keyNamesIn,
  rootFolder,
} from "./absent-keys.ts";
export { type ChangedKeys, type ChangedPath, findChangedKeys } from "./changed-keys.ts";
export * from "./contract.ts";
export { countRecords, folderName } from "./counts.ts";
export { type Earlier, type FoundMissing, findMissingKeys } from "./missing-keys.ts";
export { createNameSet, hashBytes, type NameSet } from "./name-set.ts";
export { type Outline, outlineOf } from "./outline.ts";
export { outlineArchive } from "./outline-archive.ts";
export { compareRecords } from "./record-changes.ts";
export { isLasting, recordsOf } from "./records.ts";
export { summarizeChanges } from "./summarize.ts";
