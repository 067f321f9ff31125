import type { Caller } from "#core/kernel/operations/operation.ts";
import { pickScope, type Scope, toScopeKey } from "#core/kernel/operations/scope.ts";
import { evaluateAccess } from "#core/platform/access/contract.ts";
import { explainWrongApprover } from "#core/platform/approvals/index.ts";
import type { RestoreRecord } from "./store.ts";

/** A request with the scope of its snapshot. Its approver needs the same roles as its requester: one for each. */
export type RestoreRequest = Pick<RestoreRecord, "byUserId" | "clusterId" | "datacenter"> & { source: Scope };

/** What an approver needs besides the role for the target, or null. It names nothing that a reader may not see. */
export function describeSourceRole({ source, ...target }: RestoreRequest): string | null {
  if (toScopeKey(source) === toScopeKey(target)) return null;
  if (source.clusterId === null)
    return "The snapshot doesn't belong to a cluster, so the approver needs the role for all clusters.";
  return "The snapshot belongs to another datacenter, so the approver needs the role there, too.";
}

/** Why this caller can't approve the restore, or null. `lacksRole`: another role would allow it. */
export function findApprovalRefusal(
  request: RestoreRequest,
  viewer: Caller,
): { text: string; lacksRole: boolean } | null {
  const text = explainWrongApprover(request, viewer);
  if (text !== null) return { text, lacksRole: false };
  const roles = viewer.kind === "system" ? { grants: [] } : viewer;
  const targetAccess = evaluateAccess(roles, "restore.approve", [pickScope(request)]);
  if (!targetAccess.allowed) return { text: `${targetAccess.reason}.`, lacksRole: true };
  const sourceAccess = evaluateAccess(roles, "restore.approve", [request.source]);
  return sourceAccess.allowed
    ? null
    : { text: `You can't approve this restore. ${describeSourceRole(request)}`, lacksRole: true };
}
