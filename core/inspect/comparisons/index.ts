export { comparisonTarget, createComparisonOperations } from "./operations.ts";
export { runComparison } from "./run.ts";
export { type ComparisonService, createComparisonService } from "./service.ts";
