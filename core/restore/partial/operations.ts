import { createRestoreAuditTargetLoader, type SnapshotService } from "#core/backup/snapshots/index.ts";
import { defineOperation, type OperationRunContext } from "#core/engine/db/index.ts";
import { createConflictError } from "#core/kernel/errors.ts";
import { evaluateAccess, formatNeededRoles } from "#core/platform/access/contract.ts";
import { savedRef } from "#core/platform/approvals/contract.ts";
import type { ApprovalService } from "#core/platform/approvals/index.ts";
import type { ClusterService } from "#core/platform/clusters/index.ts";
import { startJobAfterCommit, toStartedBy } from "#core/platform/jobs/index.ts";
import {
  addFoldersInput,
  applyInput,
  type PartialRestoreRow,
  type PlanInput,
  partialRestoreDetail,
  partialRestoreItemsInput,
  partialRestoreItemsPage,
  partialRestoreListInput,
  partialRestorePage,
  partialRestoreRef,
  planInput,
  requestInput,
  undoInput,
} from "./contract.ts";
import { requestPlanApproval } from "./request-approval.ts";
import { type PlanRequest, type PlanRequestReader, readApprovalRequests } from "./requests.ts";
import { assertLossNotMarkedIntended, type FindLoss, readSelectedLosses } from "./selection/loss-records.ts";
import { toPlanChoice } from "./selection/selection.ts";
import { formatPartialRestoreLabel } from "./selection/selection-names.ts";
import type { PartialRestoreService } from "./service.ts";
import { createPlanTargetLoaders } from "./targets.ts";
import { createValueOperations } from "./values/operations.ts";

const allPartialRestores = { kind: "recovery", id: null, label: "recoveries" };

export function createPartialRestoreOperations(deps: {
  partialRestores: PartialRestoreService;
  clusters: ClusterService;
  snapshots: SnapshotService;
  approvals: Pick<ApprovalService, "requestApprovalIfRequired"> & PlanRequestReader;
  findLoss: FindLoss;
}) {
  const { partialRestores, clusters, snapshots, approvals } = deps;
  const { loadTarget, loadTargetWithSource, loadValuesTarget } = createPlanTargetLoaders(deps);
  async function findValuesObstacle({ caller }: OperationRunContext, id: string): Promise<string | null> {
    const obstacle = await partialRestores.values.findUnavailableReason(await partialRestores.loadRecord(id));
    if (obstacle !== null || caller.kind === "system") return obstacle;
    if (evaluateAccess(caller, "snapshot.values", (await loadValuesTarget(id)).scopes).allowed) return null;
    return `To see values, you need the ${formatNeededRoles("snapshot.values")} role for the source and the target.`;
  }
  /** A list has every plan into the caller's datacenters, also from a snapshot that they can't read. */
  async function canReadPlan({ caller, reach }: OperationRunContext, id: string): Promise<boolean> {
    if (reach === null || caller.kind === "system") return true;
    return evaluateAccess(caller, "restore.read", (await loadTargetWithSource(id)).scopes).allowed;
  }
  async function mayApprove({ caller }: OperationRunContext, id: string, request: PlanRequest) {
    if (caller.kind !== "person" || request.state !== "waiting" || request.isOwn) return false;
    return evaluateAccess(caller, "restore.run", (await loadTargetWithSource(id)).scopes).allowed;
  }
  const resolvePlanChoice = async (input: PlanInput) => {
    const datacenters = [input, await snapshots.readScope(input.snapshotId)];
    return toPlanChoice(input.selections, await readSelectedLosses(input, datacenters, deps.findLoss));
  };
  const readAccess = {
    permission: "restore.read" as const,
    seenWith: "restore.read" as const,
    audit: "none" as const,
    target: (_: OperationRunContext, input: { id: string }) => loadTargetWithSource(input.id),
  };

  const jobDefaults = {
    uses: "restore",
    output: partialRestoreRef,
    permission: "restore.run",
    audit: "long-act",
  } as const;
  return {
    "recoveries.list": defineOperation({
      api: ["GET /recoveries", "List partial restores, newest first"],
      input: partialRestoreListInput,
      output: partialRestorePage,
      permission: "restore.read",
      audit: "none",
      auditAction: "recovery.list",
      target: () => allPartialRestores,
      run: async (context, input) => {
        const page = await partialRestores.listPage(input, context.reach);
        const findRequest = await readApprovalRequests(approvals, page.rows, context.caller);
        const rows: PartialRestoreRow[] = [];
        for (const row of page.rows) {
          const request = findRequest(row);
          const additions = (await canReadPlan(context, row.id))
            ? { request: request && { ...request, mayApprove: await mayApprove(context, row.id, request) } }
            : { request: null, changes: null };
          rows.push({ ...row, ...additions, requestState: request?.state });
        }
        return { ...page, rows };
      },
    }),
    "recoveries.get": defineOperation({
      api: ["GET /recoveries/{id}", "Get a partial restore"],
      ...readAccess,
      input: partialRestoreRef,
      output: partialRestoreDetail,
      auditAction: "recovery.get",
      run: async (context, { id }) => {
        const plan = await partialRestores.get(id, context.reach);
        const request = (await readApprovalRequests(approvals, [plan], context.caller))(plan);
        const whyText =
          request?.state === "waiting"
            ? await partialRestores.explainRequest(await partialRestores.loadRecord(id), request)
            : null;
        return {
          ...plan,
          requestState: request?.state,
          request: request && { ...request, whyText, mayApprove: await mayApprove(context, id, request) },
          withoutValuesText: await findValuesObstacle(context, id),
        };
      },
    }),
    "recoveries.items": defineOperation({
      api: ["GET /recoveries/{id}/items", "List the planned change of each key and record"],
      ...readAccess,
      input: partialRestoreItemsInput,
      output: partialRestoreItemsPage,
      auditAction: "recovery.items",
      run: (_, input) => partialRestores.listItems(input),
    }),
    ...createValueOperations(deps),
    "recoveries.plan": defineOperation({
      api: ["POST /recoveries", "Plan a partial restore; nothing is written", { status: 202 }],
      ...jobDefaults,
      input: planInput,
      auditAction: "recovery.plan",
      seenWith: "cluster.read",
      target: (context, input) =>
        createRestoreAuditTargetLoader({ clusters, snapshots }, (aim) =>
          formatPartialRestoreLabel({ ...input, ...aim }),
        )(context, input),
      before: ({ snapshotId }) => snapshots.refreshArchiveState(snapshotId),
      run: async (context, input) => {
        const request = { ...input, choose: () => resolvePlanChoice(input) };
        return startJobAfterCommit(
          context,
          await partialRestores.preparePlan(request, toStartedBy(context), context.tx),
        );
      },
    }),
    "recoveries.addFolders": defineOperation({
      api: [
        "POST /recoveries/{id}/add-folders",
        "Plan again, with the missing keys of the warning keys_below",
        { status: 202 },
      ],
      ...jobDefaults,
      input: addFoldersInput,
      auditAction: "recovery.plan",
      seenWith: "restore.read",
      target: (_, input) => loadTargetWithSource(input.id),
      before: async ({ id }) =>
        snapshots.refreshArchiveState((await partialRestores.loadRecord(id)).snapshotId),
      run: async (context, { id, token }) => {
        const request = await partialRestores.buildAddFoldersRequest(id, resolvePlanChoice);
        context.subject.target = { ...context.subject.target, label: formatPartialRestoreLabel(request) };
        return startJobAfterCommit(
          context,
          await partialRestores.preparePlan({ ...request, token }, toStartedBy(context), context.tx),
        );
      },
    }),
    "recoveries.apply": defineOperation({
      api: ["POST /recoveries/{id}/apply", "Apply a partial restore", { status: 202 }],
      ...jobDefaults,
      input: applyInput,
      signIn: "recent",
      auditAction: "recovery.apply",
      seenWith: "restore.read",
      target: (_, input) => loadTargetWithSource(input.id),
      reason: (input) => input.reason,
      run: async (context, input) => {
        const plan = await partialRestores.get(input.id);
        await assertLossNotMarkedIntended(plan, deps.findLoss, () =>
          partialRestores.readCreatedAcls(plan.id),
        );
        const { cause } = context.request;
        const isApproved = cause?.kind === "approval" && cause.basis === input.id;
        const by = { ...toStartedBy(context), isApproved };
        return startJobAfterCommit(context, await partialRestores.prepareApply(input, by, context.tx));
      },
    }),
    "recoveries.request": defineOperation({
      api: ["POST /recoveries/{id}/request", "Ask for approval of a partial restore"],
      input: requestInput,
      output: savedRef,
      permission: "restore.run",
      audit: "change",
      signIn: "recent",
      auditAction: "recovery.apply",
      seenWith: "restore.read",
      target: (_, input) => loadTargetWithSource(input.id),
      reason: (input) => input.reason,
      run: async (context, input) => {
        const plan = await partialRestores.get(input.id);
        const approvalRequestId = await requestPlanApproval(approvals, context, plan, input);
        if (approvalRequestId === null) throw createConflictError("This partial restore needs no approval.");
        return { id: approvalRequestId, waiting: true };
      },
    }),
    "recoveries.undo": defineOperation({
      api: ["POST /recoveries/{id}/undo", "Undo a partial restore", { status: 202 }],
      ...jobDefaults,
      input: undoInput,
      auditAction: "recovery.undo",
      seenWith: "restore.read",
      target: (_, input) => loadTarget(input.id),
      reason: (input) => input.reason,
      run: async (context, input) =>
        startJobAfterCommit(
          context,
          await partialRestores.prepareUndo(input, toStartedBy(context), context.tx),
        ),
    }),
  };
}
