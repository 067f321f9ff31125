export { comparisonTarget, createComparisonOperations } from "./operations.ts";
export { toKeyRow } from "./rows.ts";
export { runComparison } from "./run.ts";
export { type ComparisonService, createComparisonService } from "./service.ts";
