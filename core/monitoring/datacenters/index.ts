export { createDatacenterOperations } from "./operations.ts";
export { createDatacenterService } from "./service.ts";
export { createDatacenterStore } from "./store.ts";
