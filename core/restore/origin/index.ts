export { originOf } from "./origin.ts";
export {
  areOfOtherCluster,
  findOrigin,
  findOtherWriter,
  isMislabelled,
  type OriginDeps,
  serversOfLatest,
  serversOfSnapshot,
} from "./service.ts";
export { storedLabelOf, writeSourceEntry } from "./source-entry.ts";
export { originWithin, snapshotDatacenterWithin, warningsWithin } from "./within-reach.ts";
export { originWarning, type Route } from "./words.ts";
