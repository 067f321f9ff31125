export { createFolderOperations } from "./operations.ts";
export { createFolderService } from "./service.ts";
