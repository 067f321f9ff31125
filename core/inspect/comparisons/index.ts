export { toMatcher } from "./matcher.ts";
export { comparisonTarget, createComparisonOperations } from "./operations.ts";
export { toDifferenceRow, toKeyRow } from "./rows.ts";
export { type ComparisonService, createComparisonService } from "./service.ts";
