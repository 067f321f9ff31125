import type { Caller } from "#core/kernel/operations/operation.ts";
import { type ApprovalRecord, type ApprovalService, isOwnRequest } from "#core/platform/approvals/index.ts";
import type { ApprovalRequest, PartialRestore } from "./contract.ts";

export type PlanRequestReader = Pick<ApprovalService, "loadRequests" | "readShownInput">;
/** `byUserId` isn't part of the API. */
export type PlanRequest = Omit<ApprovalRequest, "mayApprove"> & { byUserId: string | null };

/** Reads the request for approval of each plan. Only call it for plans that the caller can read. */
export async function readApprovalRequests(
  approvals: PlanRequestReader,
  plans: readonly PartialRestore[],
  caller: Caller,
): Promise<(plan: PartialRestore) => PlanRequest | null> {
  const findRequest = await approvals.loadRequests(plans.map(({ id }) => id));
  return (plan) => {
    const request = findRequest(plan.id);
    const state = request && toShownState(request, plan);
    if (request === null || state === null) return null;
    const { byUserId, byName, reason, endedAt, endedByName, endReason } = request;
    const isDecided = endedAt !== null && state !== "expired";
    return {
      state,
      byUserId,
      byName,
      at: request.at?.toISOString() ?? null,
      reason,
      whyText: null,
      decision: isDecided
        ? { byName: endedByName ?? "Snapkeep", at: endedAt.toISOString(), reason: endReason }
        : null,
      ...(request.state === "waiting"
        ? {
            id: request.id,
            accepted: approvals.readShownInput(request).accepted ?? [],
            isOwn: isOwnRequest(request, caller),
          }
        : { id: null, accepted: null, isOwn: false }),
    };
  };
}

/** An outdated request reads as declined by Snapkeep. null: the plan can be requested anew, or was applied without it. */
function toShownState({ state }: ApprovalRecord, plan: PartialRestore): ApprovalRequest["state"] | null {
  if (state === "approved") return state;
  if (state === "withdrawn" || plan.state !== "planned") return null;
  if (state === "declined" || state === "outdated") return "declined";
  if (!plan.canApply) return "expired";
  return state === "waiting" ? state : null;
}
