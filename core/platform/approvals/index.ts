export { describeRequestPublicly } from "./audience.ts";
export { getRequestKindName, requestedOperations, requestValidMs } from "./kinds.ts";
export { createApprovalOperations } from "./operations.ts";
export { listFieldChanges, type RequestDetails } from "./request-details.ts";
export { createRequestInputs } from "./request-input.ts";
export { explainWrongApprover, isOwnRequest, isRequestedBy, listRequestedFolders } from "./requester.ts";
export {
  type ApprovalDeps,
  type ApprovalService,
  assertMatchesApproval,
  type ChangeEffect,
  createApprovalService,
} from "./service.ts";
export {
  type ApprovalRecord,
  createApprovalStore,
  isRequestWaiting,
  type RequestEnd,
} from "./store.ts";
