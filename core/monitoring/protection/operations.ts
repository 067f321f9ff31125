import { defineOperation, type OperationRunContext } from "#core/engine/db/index.ts";
import type { ClusterService } from "#core/platform/clusters/index.ts";
import { markNotNeededInput, safeguardRef } from "./contract.ts";
import { type SafeguardName, safeguardLabels } from "./names.ts";
import type { ProtectionService } from "./service.ts";

export function createProtectionOperations(deps: {
  protection: Pick<ProtectionService, "setNotNeededMark">;
  clusters: Pick<ClusterService, "get">;
  /** Updates open pages. */
  onMarked: () => void;
}) {
  const { protection, clusters, onMarked } = deps;
  const common = {
    output: safeguardRef,
    permission: "cluster.manage",
    audit: "change",
    auditFields: ["notNeeded"],
    seenWith: "cluster.read",
    detail: ({ fact }: { fact: SafeguardName }) => safeguardLabels[fact],
    target: async (_: OperationRunContext, { clusterId }: { clusterId: string }) => {
      const { name } = await clusters.get(clusterId);
      return { kind: "cluster", id: clusterId, label: name, scopes: [{ clusterId, datacenter: null }] };
    },
  } as const;
  return {
    "protection.markNotNeeded": defineOperation({
      api: [
        "PUT /clusters/{clusterId}/not-needed/{fact}",
        "Mark a missing protection as not needed for a cluster",
      ],
      ...common,
      input: markNotNeededInput,
      auditAction: "cluster.not_needed",
      reason: ({ reason }) => reason || null,
      run: async (context, { reason, ...gap }) => {
        const notNeeded = await protection.setNotNeededMark(
          gap,
          { byName: context.caller.name, reason },
          context.tx,
        );
        context.changed({ notNeeded }, { notNeeded: true });
        context.afterCommit(onMarked);
        return gap;
      },
    }),
    "protection.markNeeded": defineOperation({
      api: ["DELETE /clusters/{clusterId}/not-needed/{fact}", "Mark a protection as needed again"],
      ...common,
      input: safeguardRef,
      auditAction: "cluster.needed",
      run: async (context, gap) => {
        context.changed(
          { notNeeded: await protection.setNotNeededMark(gap, null, context.tx) },
          { notNeeded: false },
        );
        context.afterCommit(onMarked);
        return gap;
      },
    }),
  };
}
