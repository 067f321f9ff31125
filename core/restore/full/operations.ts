import type { z } from "zod";
import { createRestoreAuditTargetLoader } from "#core/backup/snapshots/index.ts";
import { defineOperation, type OperationRunContext } from "#core/engine/db/index.ts";
import type { OriginDeps } from "#core/inspect/origin/index.ts";
import type { AuditService, AuditSubject } from "#core/platform/audit/index.ts";
import type { ClusterService } from "#core/platform/clusters/index.ts";
import { startJobAfterCommit, toStartedBy } from "#core/platform/jobs/index.ts";
import {
  authMethodsCheck,
  checkAgainInput,
  checkRollbackTokensInput,
  declineRestoreInput,
  restoreDetail,
  restoreListInput,
  restorePage,
  restoreRef,
  rollbackInput,
  rollbackTokenCheck,
  startRestoreInput,
  writeAuthMethodsInput,
  writtenAuthMethods,
} from "./contract.ts";
import { formatRestoreLabel } from "./label.ts";
import { toRestoreSecrets } from "./new-row.ts";
import { createPreflightOperations } from "./preflight-operations.ts";
import type { PreflightService } from "./preflights.ts";
import { createRepairOperations } from "./repairs/operations.ts";
import type { RestoreService } from "./service.ts";

const allRestores = { kind: "restore", id: null, label: "restores" };
const toRequester = (context: OperationRunContext) => ({
  ...toStartedBy(context),
  caller: context.caller,
  subject: context.subject,
});

export function createRestoreOperations(
  deps: OriginDeps & {
    restores: RestoreService;
    preflights: PreflightService;
    clusters: ClusterService;
    audit: AuditService;
  },
) {
  const { restores, clusters, snapshots, audit } = deps;
  const loadRestoreTarget = async (id: string) => {
    const row = await restores.loadRecord(id);
    const { snapshotId, clusterId, datacenter } = row;
    return {
      kind: "restore",
      id,
      label: formatRestoreLabel(row),
      snapshotId,
      scopes: [{ clusterId, datacenter }],
    };
  };
  const loadTargetOfInput = (_: unknown, { id }: { id: string }) => loadRestoreTarget(id);
  /** A rollback restores the safety snapshot, not the snapshot of the original restore. */
  const loadRollbackTarget = async (id: string) => {
    const { safetySnapshotId, ...row } = await restores.loadRecord(id);
    const snapshotId = safetySnapshotId ?? row.snapshotId;
    return {
      ...(await loadRestoreTarget(id)),
      label: `${formatRestoreLabel({ ...row, snapshotId })} (rollback of ${id})`,
      snapshotId,
    };
  };
  const loadNewRestoreTarget = createRestoreAuditTargetLoader({ clusters, snapshots }, formatRestoreLabel);
  const checkArchiveAndNewToken = async (input: z.output<typeof startRestoreInput>): Promise<void> => {
    await snapshots.refreshArchiveState(input.snapshotId);
    await restores.assertTokenAfter(input);
  };
  const running = {
    output: restoreRef,
    permission: "restore.run" as const,
    seenWith: "restore.read" as const,
  };

  return {
    "restores.list": defineOperation({
      api: ["GET /restores", "List restores, newest first"],
      input: restoreListInput,
      output: restorePage,
      permission: "restore.read",
      audit: "none",
      auditAction: "restore.list",
      target: () => allRestores,
      run: (context, input) => restores.listPage(input, context.caller, context.reach),
    }),
    "restores.get": defineOperation({
      api: ["GET /restores/{id}", "Get a restore"],
      input: restoreRef,
      output: restoreDetail,
      permission: "restore.read",
      audit: "none",
      auditAction: "restore.get",
      seenWith: "restore.read",
      target: loadTargetOfInput,
      run: (context, input) => restores.get(input.id, context.caller, context.reach),
    }),
    ...createPreflightOperations(deps),
    "restores.start": defineOperation({
      api: ["POST /restores", "Restore a snapshot into a datacenter", { status: 202 }],
      uses: "restore",
      input: startRestoreInput,
      ...running,
      audit: "long-act",
      signIn: "recent",
      auditAction: "restore.run",
      seenWith: "cluster.read",
      target: loadNewRestoreTarget,
      reason: (input) => input.reason,
      before: checkArchiveAndNewToken,
      run: async (context, input) =>
        startJobAfterCommit(context, await restores.prepare(input, toRequester(context), context.tx)),
    }),
    "restores.request": defineOperation({
      api: ["POST /restores/requests", "Request a restore that requires approval"],
      input: startRestoreInput,
      ...running,
      audit: "change",
      signIn: "recent",
      auditAction: "restore.request",
      seenWith: "cluster.read",
      target: loadNewRestoreTarget,
      reason: (input) => input.reason,
      before: checkArchiveAndNewToken,
      run: async (context, input) => {
        const { id } = await restores.request(input, toRequester(context), context.tx);
        context.subject.target = { ...context.subject.target, id };
        return { id };
      },
    }),
    "restores.approve": defineOperation({
      api: ["POST /restores/{id}/approve", "Approve a restore", { status: 202 }],
      uses: "restore",
      input: restoreRef,
      ...running,
      permission: "restore.approve",
      audit: "change",
      signIn: "recent",
      auditAction: "restore.approve",
      target: loadTargetOfInput,
      run: async (context, input) => {
        const { correlationId, reason } = await restores.loadRecord(input.id);
        const { start } = await restores.approve(input.id, context.caller, context.tx);
        // The run belongs to the request, and the approval starts it.
        const subject: AuditSubject = { ...context.subject, action: "restore.run", reason, correlationId };
        await audit.write(subject, "intent", null, context.tx);
        context.afterCommit(() => start(subject));
        return { id: input.id };
      },
    }),
    "restores.decline": defineOperation({
      api: ["POST /restores/{id}/decline", "Decline a restore"],
      input: declineRestoreInput,
      ...running,
      permission: "restore.approve",
      audit: "change",
      auditAction: "restore.decline",
      target: loadTargetOfInput,
      reason: (input) => input.reason,
      run: async (context, input) => {
        await restores.decline(input.id, context.caller, input.reason, context.tx);
        return { id: input.id };
      },
    }),
    "restores.returnToSafety": defineOperation({
      api: ["POST /restores/{id}/return", "Roll back to the safety snapshot", { status: 202 }],
      uses: "restore",
      input: rollbackInput,
      ...running,
      audit: "long-act",
      auditAction: "restore.run",
      target: (_, input) => loadRollbackTarget(input.id),
      before: async (input) => {
        await restores.assertTokenAfterRollback(input);
        await restores.assertRevokedTokensAccepted(input);
      },
      reason: (input) => input.reason,
      run: async (context, input) =>
        startJobAfterCommit(context, await restores.prepareRollback(input, toRequester(context), context.tx)),
    }),
    "restores.checkRollbackTokens": defineOperation({
      api: [
        "POST /restores/{id}/return/check",
        "Check whether a rollback would make deleted ACL tokens valid again",
      ],
      uses: "answer",
      input: checkRollbackTokensInput,
      output: rollbackTokenCheck,
      permission: "restore.run",
      audit: "none",
      auditAction: "restore.get",
      seenWith: "restore.read",
      target: loadTargetOfInput,
      run: (_, input) => restores.checkRollbackTokens(input.id, input.token),
    }),
    "restores.checkAgain": defineOperation({
      api: ["POST /restores/{id}/check", "Compare the datacenter with the snapshot again", { status: 202 }],
      uses: "restore",
      input: checkAgainInput,
      ...running,
      audit: "long-act",
      auditAction: "restore.check",
      target: loadTargetOfInput,
      run: async (context, { id, token, saveToken, repair }) => {
        const saveTokenRequest = saveToken ? context.subject : undefined;
        const repairRequest = repair ? context.subject : undefined;
        const secrets = { ...toRestoreSecrets({ tokenAfter: token }), saveTokenRequest, repairRequest };
        return startJobAfterCommit(
          context,
          await restores.prepareRepeatedComparison(id, secrets, context.tx),
        );
      },
    }),
    "restores.checkAuthMethods": defineOperation({
      api: [
        "GET /restores/{id}/auth-methods/check",
        "Check whether recreated auth methods would reach the datacenter",
      ],
      uses: "answer",
      input: restoreRef,
      output: authMethodsCheck,
      permission: "restore.run",
      audit: "none",
      auditAction: "restore.get",
      seenWith: "restore.read",
      target: loadTargetOfInput,
      run: (_, input) => restores.checkAuthMethods(input.id),
    }),
    "restores.writeAuthMethods": defineOperation({
      api: ["POST /restores/{id}/auth-methods", "Recreate the auth methods saved with the safety snapshot"],
      uses: "answer",
      input: writeAuthMethodsInput,
      output: writtenAuthMethods,
      permission: "restore.run",
      audit: "act",
      auditAction: "restore.auth_methods",
      seenWith: "restore.read",
      target: loadTargetOfInput,
      run: (_, input) => restores.writeAuthMethods(input.id, input.token),
    }),
    ...createRepairOperations(restores, loadRestoreTarget),
    "restores.finishWatch": defineOperation({
      api: ["POST /restores/{id}/finish", "End monitoring after a restore"],
      input: restoreRef,
      ...running,
      audit: "act",
      auditAction: "restore.finish_watch",
      target: loadTargetOfInput,
      run: async (_, input) => {
        await restores.endMonitoringEarly(input.id);
        return { id: input.id };
      },
    }),
    "restores.cancel": defineOperation({
      api: ["POST /restores/{id}/cancel", "Cancel a restore before the first byte is sent to Consul"],
      input: restoreRef,
      ...running,
      audit: "act",
      auditAction: "restore.cancel",
      target: loadTargetOfInput,
      run: async (context, input) => {
        await restores.cancel(input.id, context.caller);
        return { id: input.id };
      },
    }),
  };
}
