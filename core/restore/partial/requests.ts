import { type Caller, findCallerUserId } from "#core/kernel/operations/operation.ts";
import type { ApprovalService, PlanApprovalRequest } from "#core/platform/approvals/index.ts";
import type { AuditService, LoggedRequest } from "#core/platform/audit/index.ts";
import type { ApprovalRequest, PartialRestore } from "./contract.ts";

export type PlanRequestDeps = {
  approvals: Pick<ApprovalService, "listPlanRequests">;
  audit: Pick<AuditService, "approvals">;
};
/** `byUserId` is only known while the request is stored, and isn't part of the API. */
export type PlanRequest = Omit<ApprovalRequest, "mayApprove"> & { byUserId: string | null };
type RequestOfPlan = (plan: PartialRestore) => PlanRequest | null;

const closedRequestFields = {
  id: null,
  byUserId: null,
  accepted: null,
  isOwn: false,
  whyText: null,
} as const;

/** Reads the request for approval of each plan. Only call it for plans that the caller can read. */
export async function readApprovalRequests(
  { approvals, audit }: PlanRequestDeps,
  plans: readonly PartialRestore[],
  caller: Caller,
): Promise<RequestOfPlan> {
  const plannedIds = plans.filter(({ state }) => state === "planned").map(({ id }) => id);
  const approvedIds = plans.filter(({ requestedBy }) => requestedBy !== undefined).map(({ id }) => id);
  const storedRequests = await approvals.listPlanRequests(plannedIds);
  const findLogged = await audit.approvals.readRequests([...plannedIds, ...approvedIds]);
  return (plan) => {
    if (plan.state !== "planned") return toApprovedRequest(plan, findLogged(plan.id));
    const storedRequest = storedRequests.find(({ planId }) => planId === plan.id);
    return storedRequest === undefined
      ? toEndedRequest(plan, findLogged(plan.id).at(-1))
      : toOpenRequest(plan, storedRequest, caller);
  };
}

function toOpenRequest(plan: PartialRestore, request: PlanApprovalRequest, caller: Caller): PlanRequest {
  const { id, byName, byUserId, at, reason, accepted } = request;
  return {
    state: plan.canApply ? "waiting" : "expired",
    id,
    byUserId,
    byName,
    at: at.toISOString(),
    reason,
    accepted,
    isOwn: byUserId !== null && byUserId === findCallerUserId(caller),
    whyText: null,
    decision: null,
  };
}

function toEndedRequest(plan: PartialRestore, request: LoggedRequest | undefined): PlanRequest | null {
  if (request === undefined || request.isWithdrawn) return null;
  const { byName, at, reason, decline } = request;
  if (decline === null && plan.canApply) return null;
  return {
    ...closedRequestFields,
    state: decline === null ? "expired" : "declined",
    byName,
    at: at.toISOString(),
    reason: reason ?? "",
    decision: decline && { ...decline, at: decline.at.toISOString() },
  };
}

/** An approval applies the plan as the approver, with the requester's reason. */
function toApprovedRequest(plan: PartialRestore, requests: readonly LoggedRequest[]): PlanRequest | null {
  const { requestedBy, appliedAt, reason } = plan;
  if (requestedBy === undefined || appliedAt === null) return null;
  const request = requests.findLast((logged) => logged.byName === requestedBy && logged.reason === reason);
  return {
    ...closedRequestFields,
    state: "approved",
    byName: requestedBy,
    at: request?.at.toISOString() ?? null,
    reason,
    decision: { byName: plan.byName, at: appliedAt, reason: null },
  };
}
