export { formatWithinParameter, formatWithinPart, parseWithinFilter } from "./focus.ts";
export { createDifferenceOperations } from "./operations.ts";
export { createDifferenceService } from "./service.ts";
