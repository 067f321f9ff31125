export { type ArchivedNodeFacts, archivedKinds, createArchivedFactsCollector } from "./archived.ts";
export type { DatacenterAccess } from "./consul-nodes.ts";
export { buildNodeRepairPlan, repairStaleNodes, type StaleNodeRepairPlan } from "./repair.ts";
export { findReplacedNodes, matchReplacedNodes, type ReplacedNode, replacedNode } from "./replaced.ts";
export { findStaleNodes, hasSameAddress } from "./stale-nodes.ts";
export { areStillStranded, findStrandedClients } from "./stranded.ts";
export { createDatacenterNameWarning, createReplacedNodesWarning } from "./warning-text.ts";
