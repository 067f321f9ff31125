export { formatWithinParameter } from "./focus.ts";
export { createDifferenceOperations } from "./operations.ts";
export { createDifferenceService } from "./service.ts";
