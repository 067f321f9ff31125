import type { z } from "zod";
import type { OperationRunContext } from "#core/engine/db/index.ts";
import { createConflictError } from "#core/kernel/errors.ts";
import { toShortPrintableLine } from "#core/kernel/text/clean-text.ts";
import { formatUtcTimeOfDay, toUtcDayKey } from "#core/kernel/text/time-text.ts";
import { type ApprovalService, requestedOperations } from "#core/platform/approvals/index.ts";
import { checkWarningsAccepted } from "./accepted.ts";
import {
  countWrites,
  listRevertedFolders,
  listWhollyRevertedFolders,
  type PartialRestore,
  type PartialRestoreWithApproval,
  type requestInput,
} from "./contract.ts";
import { assertPlanNotStarted } from "./guard.ts";
import { hasAclSelection } from "./selection/selection.ts";

/** The approver may only see this sentence. */
function describeRequestedPlan(plan: PartialRestore, accepted: readonly string[]): string {
  const { counts, snapshotId, snapshotTakenAt: takenAt } = plan;
  const writeCount = countWrites(counts);
  const changes = writeCount === 1 ? "1 key or record" : `${writeCount} keys and records`;
  const folders = listRevertedFolders(plan.selections).map((folder) => toShortPrintableLine(folder, 120));
  const where = folders.length === 0 ? "" : ` in ${folders.join(", ")}`;
  const acls = hasAclSelection(plan.selections) ? ", including ACL records" : "";
  const deleted = counts.delete > 0 ? `, deleting ${counts.delete} of them` : "";
  const restoredSince = accepted.includes("reverted") ? ", including keys that were restored since" : "";
  const titles = plan.warnings.map(({ title }) => `"${title}"`).join(" and ");
  const snapshot =
    takenAt === null
      ? snapshotId
      : `the snapshot of ${toUtcDayKey(takenAt)} ${formatUtcTimeOfDay(takenAt)} UTC`;
  return `restore ${changes}${where} from ${snapshot}${acls}${restoredSince}${deleted}${titles === "" ? "" : `, despite ${titles}`}`;
}

/** @returns the ID of the waiting request. null: the plan needs no approval. @throws AppError `conflict` */
export async function requestPlanApproval(
  approvals: Pick<ApprovalService, "requestApprovalIfRequired">,
  context: OperationRunContext,
  plan: PartialRestoreWithApproval,
  input: z.output<typeof requestInput>,
): Promise<string | null> {
  const { clusterId, datacenter } = plan;
  assertPlanNotStarted(plan);
  if (clusterId === null || !plan.canApply)
    throw createConflictError("This plan can no longer be applied. Create a new one.");
  checkWarningsAccepted(plan.warnings, input);
  const scopes = listRevertedFolders(plan.selections).map((folder) => ({ clusterId, datacenter, folder }));
  return approvals.requestApprovalIfRequired(context, {
    operation: requestedOperations.plan,
    input,
    clusterId,
    datacenter,
    text: plan.approvalText === null ? null : describeRequestedPlan(plan, input.accepted),
    basis: input.id,
    reason: input.reason,
    revertedFolder: listWhollyRevertedFolders(plan.selections).join("\n") || null,
    access: scopes.length === 0 ? undefined : { permission: "folder.restore", scopes },
    expiresAt: new Date(plan.valuesKeptUntil),
  });
}
