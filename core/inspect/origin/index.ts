export { redactHiddenDatacenter, redactHiddenOrigin, redactHiddenSourceWarnings } from "./hidden-source.ts";
export { determineSnapshotOrigin } from "./origin.ts";
export {
  areServersOfOtherCluster,
  findMislabelledFileSource,
  findOrigin,
  findOtherWriter,
  isMislabelled,
  type OriginDeps,
  readLatestSnapshotServers,
  readSnapshotServers,
} from "./service.ts";
export { formatStoredLabel, writeAuditEntryForSource } from "./source-entry.ts";
export { createOriginWarning, type OriginContext } from "./warning-text.ts";
