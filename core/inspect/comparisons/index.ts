export { comparisonTarget, createComparisonOperations } from "./operations.ts";
export { toKeyRow } from "./rows.ts";
export { type ComparisonService, createComparisonService } from "./service.ts";
