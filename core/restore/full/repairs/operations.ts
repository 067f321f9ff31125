import { defineOperation } from "#core/engine/db/index.ts";
import {
  nodeRepairPlan,
  planNodeRepairInput,
  previousToken,
  repairedNodes,
  repairNodesInput,
  restoreRef,
} from "../contract.ts";
import { toRestoreSecrets } from "../new-row.ts";
import type { RestoreService } from "../service.ts";
import { describeRepairedNodes, describeSavedPreviousToken } from "./repair-text.ts";

type Target = {
  kind: string;
  id: string;
  label: string;
  scopes: { clusterId: string | null; datacenter: string | null }[];
};

export function createRepairOperations(
  restores: RestoreService,
  loadTarget: (id: string) => Promise<Target>,
) {
  const { repairs, loadRecord } = restores;
  const common = { uses: "answer", seenWith: "restore.read" } as const;
  return {
    "restores.planNodeRepair": defineOperation({
      api: [
        "POST /restores/{id}/nodes/plan",
        "List the nodes with old addresses and the sessions of their dead hosts",
      ],
      ...common,
      input: planNodeRepairInput,
      output: nodeRepairPlan,
      permission: "restore.run",
      audit: "read",
      auditAction: "restore.plan_node_repair",
      target: (_, input) => loadTarget(input.id),
      run: async (_, input) =>
        repairs.planNodeRepairs(await loadRecord(input.id), toRestoreSecrets(input).token),
    }),
    "restores.repairNodes": defineOperation({
      api: ["POST /restores/{id}/nodes/repair", "Update the IDs and addresses of replaced nodes"],
      ...common,
      input: repairNodesInput,
      output: repairedNodes,
      permission: "restore.run",
      audit: "act",
      signIn: "recent",
      auditAction: "restore.repair_nodes",
      target: (_, input) => loadTarget(input.id),
      reason: (input) => input.reason,
      judge: (repaired) => ({ outcome: "ok", detail: describeRepairedNodes(repaired) }),
      run: async (_, input) =>
        repairs.repairNodes(await loadRecord(input.id), toRestoreSecrets(input).token, input.endSessions),
    }),
    "restores.dismissRepairs": defineOperation({
      api: [
        "DELETE /restores/{id}/repairs",
        "Dismiss the open repairs of a restore whose servers no longer answer",
      ],
      ...common,
      input: restoreRef,
      output: restoreRef,
      permission: "restore.run",
      audit: "act",
      auditAction: "restore.dismiss_repairs",
      target: (_, input) => loadTarget(input.id),
      run: async (_, input) => {
        await repairs.dismiss(input.id);
        return input;
      },
    }),
    "restores.usePreviousToken": defineOperation({
      api: [
        "POST /restores/{id}/previous-token",
        "Switch the cluster to the ACL token that took the restored snapshot",
      ],
      ...common,
      input: restoreRef,
      output: previousToken,
      permission: "cluster.manage",
      audit: "act",
      auditAction: "restore.previous_token",
      // The token belongs to the whole cluster, so a role for one datacenter isn't enough.
      target: async (_, input) => {
        const target = await loadTarget(input.id);
        return { ...target, scopes: target.scopes.map((scope) => ({ ...scope, datacenter: null })) };
      },
      judge: ({ accessorId }) => ({ outcome: "ok", detail: describeSavedPreviousToken(accessorId) }),
      run: async (_, input) => ({
        accessorId: await repairs.switchClusterToPreviousToken(await loadRecord(input.id)),
      }),
    }),
  };
}
