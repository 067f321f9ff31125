export { createCopier } from "./copier.ts";
export { createFoundStore } from "./found-store.ts";
export { createListingTimes } from "./listing-times.ts";
export { homeOf } from "./marker.ts";
export { createCopyOperations } from "./operations.ts";
export { createOwnership } from "./ownership.ts";
export { createPlaces } from "./places.ts";
export { createCopyService } from "./service.ts";
export { type CopyStore, createCopyStore } from "./store.ts";
