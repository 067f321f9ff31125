export { createFolderOperations } from "./operations.ts";
export { createFolderService, type FolderService } from "./service.ts";
