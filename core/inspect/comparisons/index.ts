export { createDifferenceMatcher } from "./matcher.ts";
export { createComparisonOperations, toComparisonTarget } from "./operations.ts";
export { toDifferenceRow, toKeyRow } from "./rows.ts";
export { type ComparisonService, createComparisonService } from "./service.ts";
