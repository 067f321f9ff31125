import { defineOperation, type OperationRunContext } from "#core/engine/db/index.ts";
import { toRequestTarget } from "./audience.ts";
import { approvalList, approvalRef, decisionInput } from "./contract.ts";
import type { ApprovalService } from "./service.ts";

export function createApprovalOperations({ approvals }: { approvals: ApprovalService }) {
  const decisionDefaults = {
    input: decisionInput,
    reason: (input: { reason?: string }) => input.reason || null,
    output: approvalRef,
    // The minimum permission for a decision. The permission for the change itself is checked when it is made or declined.
    permission: "alert.silence",
    audit: "act",
    seenWith: "snapshot.read",
    target: async (_: OperationRunContext, { id }: { id: string }) =>
      toRequestTarget(await approvals.requireListedRequest(id)),
  } as const;
  return {
    "approvals.list": defineOperation({
      api: ["GET /approvals", "List changes waiting for approval"],
      output: approvalList,
      permission: "snapshot.read",
      audit: "none",
      auditAction: "approval.list",
      target: () => ({ kind: "request", id: null, label: "requests" }),
      run: (context) => approvals.list(context.reach, context.caller),
    }),
    "approvals.agree": defineOperation({
      api: ["POST /approvals/{id}/agree", "Approve a change"],
      ...decisionDefaults,
      signIn: "recent",
      auditAction: "approval.agree",
      run: async (context, { id }) => {
        await approvals.approveAndExecute(id, context);
        return { id };
      },
    }),
    "approvals.decline": defineOperation({
      api: ["POST /approvals/{id}/decline", "Decline a change, or withdraw your own"],
      ...decisionDefaults,
      auditAction: "approval.decline",
      run: async (context, { id }) => {
        await approvals.decline(id, context.caller, context.subject.reason);
        return { id };
      },
    }),
  };
}
