export { determineSnapshotOrigin } from "./origin.ts";
export {
  areOfOtherCluster,
  findOrigin,
  findOtherWriter,
  isMislabelled,
  type OriginDeps,
  readLatestSnapshotServers,
  readSnapshotServers,
} from "./service.ts";
export { storedLabelOf, writeSourceEntry } from "./source-entry.ts";
export { redactHiddenDatacenter, redactHiddenOrigin, redactHiddenSourceWarnings } from "./within-reach.ts";
export { createOriginWarning, type Route } from "./words.ts";
