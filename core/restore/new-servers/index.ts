export { type Archived, archivedKinds, createArchived } from "./archived.ts";
export type { Where } from "./consul-nodes.ts";
export { buildNodeRepairPlan, type RepairPlan, repairNodes } from "./repair.ts";
export { findReplaced, matchReplacedNodes, type ReplacedNode, replacedNode } from "./replaced.ts";
export { findStaleNodes, hasSameAddress } from "./stale-nodes.ts";
export { areStillStranded, findStrandedClients } from "./stranded.ts";
export { createDatacenterNameWarning, createReplacedNodesWarning } from "./words.ts";
