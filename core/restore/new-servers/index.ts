export { type Archived, archivedKinds, createArchived } from "./archived.ts";
export { type Member, readMembers, type Where } from "./consul-nodes.ts";
export { planRepair, type RepairPlan, repairNodes } from "./repair.ts";
export { findReplaced, type ReplacedNode, replacedNode } from "./replaced.ts";
export { findStaleNodes } from "./stale-nodes.ts";
export { otherNameWarning, replacedWarning, staleText } from "./words.ts";
