export { isIssuedToken } from "../records/owners.ts";
export { lossesText } from "./by-consul.ts";
export type * from "./contract.ts";
export { compareIdentity } from "./identity.ts";
export { readRestoreFacts } from "./read-facts.ts";
export { idOfRecord, mayEnd, nodeOfRecord, type RestoreFacts, type SampledKey } from "./restore-facts.ts";
