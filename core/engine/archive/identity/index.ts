export { isIssuedToken } from "../records/owners.ts";
export { describeExpectedLosses } from "./automatic-changes.ts";
export type * from "./contract.ts";
export { compareRestoredArchive } from "./identity.ts";
export { readRestoreFacts } from "./read-facts.ts";
export {
  type ArchiveRestoreFacts,
  mayBeRemovedByConsul,
  type SampledKey,
  toKindAndIdentityKey,
  toNodeIdentity,
} from "./restore-facts.ts";
