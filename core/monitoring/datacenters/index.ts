export { findLastGood } from "./last-good.ts";
export { createDatacenterOperations } from "./operations.ts";
export { withOutageHolds } from "./outages/offers.ts";
export { createOutages } from "./outages/service.ts";
export { createOutageStore } from "./outages/store.ts";
export { joinSentences, say, toNamePhrase, withoutStop } from "./phrase.ts";
export { stripFolderPrefix } from "./pick-groups.ts";
export { createDatacenterService } from "./service.ts";
export { createDatacenterStore } from "./store.ts";
