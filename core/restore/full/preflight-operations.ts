import { snapshotRef } from "#core/backup/snapshots/contract.ts";
import { createRestoreAuditTargetLoader, loadSnapshotAuditTarget } from "#core/backup/snapshots/index.ts";
import { defineOperation, type OperationRunContext } from "#core/engine/db/index.ts";
import { origin } from "#core/inspect/origin/contract.ts";
import { findOrigin, type OriginDeps, redactHiddenOrigin } from "#core/inspect/origin/index.ts";
import type { ClusterService } from "#core/platform/clusters/index.ts";
import { startJobAfterCommit, toStartedBy } from "#core/platform/jobs/index.ts";
import { checkTokenInput, preflight, restoreRef, startPreflightInput, tokenCheck } from "./contract.ts";
import { formatRestoreLabel } from "./label.ts";
import type { PreflightService } from "./preflights.ts";

export function createPreflightOperations(
  deps: OriginDeps & {
    preflights: PreflightService;
    clusters: ClusterService;
  },
) {
  const { preflights, clusters, snapshots } = deps;
  const loadNewRestoreTarget = createRestoreAuditTargetLoader({ clusters, snapshots }, formatRestoreLabel);
  const loadPreflightTarget = async (_: OperationRunContext, { id }: { id: string }) => {
    const row = await preflights.loadRecord(id);
    const { snapshotId, clusterId, datacenter } = row;
    const sourceScope = await snapshots.readScope(snapshotId);
    const scopes = [{ clusterId, datacenter }, sourceScope];
    return { kind: "preflight", id, label: formatRestoreLabel(row), snapshotId, scopes };
  };

  return {
    "snapshots.origin": defineOperation({
      api: [
        "GET /snapshots/{id}/origin",
        "Check whether a snapshot is from the datacenter that it is listed under",
      ],
      uses: "contents",
      input: snapshotRef,
      output: origin,
      permission: "snapshot.read",
      audit: "none",
      auditAction: "snapshot.get",
      seenWith: "snapshot.read",
      target: (_, { id }) => loadSnapshotAuditTarget(snapshots, id),
      run: async ({ reach }, { id }) => {
        const snapshot = await snapshots.get(id);
        return redactHiddenOrigin(await findOrigin(deps, snapshot, snapshot), reach);
      },
    }),
    "restores.startPreflight": defineOperation({
      api: ["POST /restores/preflights", "Run a preflight", { status: 202 }],
      uses: "restore",
      input: startPreflightInput,
      output: restoreRef,
      permission: "restore.run",
      audit: "long-act",
      auditAction: "restore.preflight",
      seenWith: "cluster.read",
      target: loadNewRestoreTarget,
      before: ({ snapshotId }) => snapshots.refreshArchiveState(snapshotId),
      run: async (context, input) =>
        startJobAfterCommit(
          context,
          await preflights.preparePreflightJob(input, toStartedBy(context), context.tx),
        ),
    }),
    "restores.preflight": defineOperation({
      api: ["GET /restores/preflights/{id}", "Get the results and impact of a preflight"],
      input: restoreRef,
      output: preflight,
      permission: "restore.read",
      audit: "none",
      auditAction: "restore.preflight",
      seenWith: "restore.read",
      target: loadPreflightTarget,
      run: ({ reach }, input) => preflights.get(input.id, reach),
    }),
    "restores.checkToken": defineOperation({
      api: [
        "POST /restores/preflights/{id}/check-token",
        "Check whether the snapshot contains a token and whether it is a management token",
      ],
      uses: "answer",
      input: checkTokenInput,
      output: tokenCheck,
      permission: "restore.run",
      // Checking whether a snapshot contains a secret is worth logging.
      audit: "read",
      auditAction: "restore.check_token",
      seenWith: "restore.read",
      target: loadPreflightTarget,
      run: (_, input) => preflights.checkToken(input.id, input.token),
    }),
  };
}
