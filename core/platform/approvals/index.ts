export { describeRequestPublicly } from "./audience.ts";
export { createApprovalOperations } from "./operations.ts";
export { findPlanId, type PlanApprovalRequest, type RequestedPlan } from "./plan-requests.ts";
export { listFieldChanges, type RequestDetails } from "./request-details.ts";
export {
  type ApprovalService,
  type ChangeEffect,
  createApprovalService,
  createSettingsChangedError,
} from "./service.ts";
export { type ApprovalStore, createApprovalStore } from "./store.ts";
