export { type Archived, archivedKinds, createArchived } from "./archived.ts";
export type { Where } from "./consul-nodes.ts";
export { planRepair, type RepairPlan, repairNodes } from "./repair.ts";
export { findReplaced, type ReplacedNode, replacedAmong, replacedNode } from "./replaced.ts";
export { findStaleNodes, hasSameAddress } from "./stale-nodes.ts";
export { areStillStranded, strandedClients } from "./stranded.ts";
export { otherNameWarning, replacedWarning } from "./words.ts";
