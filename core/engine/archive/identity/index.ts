export { isIssuedToken } from "../records/owners.ts";
export { describeExpectedLosses } from "./by-consul.ts";
export type * from "./contract.ts";
export { compareIdentity } from "./identity.ts";
export { readRestoreFacts } from "./read-facts.ts";
export {
  mayEnd,
  type RestoreFacts,
  type SampledKey,
  toKindAndIdentityKey,
  toNodeIdentity,
} from "./restore-facts.ts";
