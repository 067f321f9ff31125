export { type DriverKeys, decrypt } from "./age.ts";
export type {
  ArchiveByteRange,
  ArchiveStore,
  ArchiveWriter,
  Driver,
  GrowingFile,
  HiddenObject,
  LeftoverCriteria,
  ListedObject,
  RemovableDriver,
  RemovableStore,
  StoredObject,
} from "./contract.ts";
export { type AddressOptions, parseDestinationAddress } from "./driver-address.ts";
export { createEncryptingDriver, encryptedSuffix } from "./encrypting-driver.ts";
export {
  describeUnresponsiveFolder,
  isAnyFolderBlocked,
  isNoResponse,
  resolveRealFolder,
} from "./folder-calls.ts";
export { readFreeArchiveBytes } from "./local/disk-space.ts";
export { openDriver, resolveBucketRegion } from "./open-driver.ts";
export { createReadOnlyDriver } from "./read-only-driver.ts";
export { toRestoreLocation } from "./restore-location.ts";
