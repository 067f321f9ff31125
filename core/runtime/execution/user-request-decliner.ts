import type { OperationRunContext } from "#core/engine/db/index.ts";
import { newCorrelationId } from "#core/kernel/ids.ts";
import type { OperationTarget } from "#core/kernel/operations/operation.ts";
import type { ApprovalService } from "#core/platform/approvals/index.ts";
import type { AuditService } from "#core/platform/audit/index.ts";
import type { RestoreService } from "#core/restore/full/index.ts";

/** Declines all that waits for a user who loses access, in the name of the administrator who has taken it away. */
export function createUserRequestDecliner(deps: {
  approvals: Pick<ApprovalService, "declineRequestsOfUser">;
  restores: Pick<RestoreService, "declineRequestsOfUser">;
  audit: Pick<AuditService, "write">;
}) {
  return async (
    userId: string,
    reason: string,
    { caller, request, tx }: OperationRunContext,
  ): Promise<void> => {
    const writeEntry = (action: string, target: Omit<OperationTarget, "kind">) =>
      deps.audit.write(
        { action, caller, request, target, reason, correlationId: newCorrelationId() },
        "ok",
        null,
        tx,
      );
    for (const target of await deps.approvals.declineRequestsOfUser(userId, tx))
      await writeEntry("approval.decline", target);
    for (const target of await deps.restores.declineRequestsOfUser(userId, caller, reason, tx))
      await writeEntry("restore.decline", target);
  };
}
