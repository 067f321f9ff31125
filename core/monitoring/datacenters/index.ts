export { createDatacenterOperations } from "./operations.ts";
export { addOutageRetentionHolds } from "./outages/offers.ts";
export { createOutageService } from "./outages/service.ts";
export { createOutageStore } from "./outages/store.ts";
export { buildPhrase, joinSentences, stripFullStop, toNamePhrase } from "./phrase.ts";
export { stripFolderPrefix } from "./picked-snapshot/missing-groups.ts";
export { createDatacenterService } from "./service.ts";
export { findLastGoodSnapshot } from "./status/last-good.ts";
export { createDatacenterStore } from "./store.ts";
