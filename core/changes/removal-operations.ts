import { savedRef } from "#core/approvals/contract.ts";
import type { ApprovalService } from "#core/approvals/index.ts";
import { operation } from "#core/db/index.ts";
import { confirmRemovalInput, removalsInput, removalsPage } from "./contract.ts";
import { confirmedWords } from "./removal-words.ts";
import type { Removals } from "./removals.ts";

export function createRemovalOperations(deps: {
  removals: Pick<Removals, "confirm" | "find" | "page">;
  approvals: Pick<ApprovalService, "hold">;
}) {
  const { removals, approvals } = deps;
  return {
    "removals.list": operation({
      api: ["GET /removals", "List removals of a large part of a datacenter's records"],
      input: removalsInput,
      output: removalsPage,
      permission: "snapshot.read",
      audit: "none",
      auditAction: "removal.list",
      target: () => ({ kind: "removal", id: null, label: "removals" }),
      run: (context, input) => removals.page(input, context.reach),
    }),
    "removals.confirm": operation({
      api: ["POST /removals/{id}/confirm", "Confirm that a removal was intended"],
      input: confirmRemovalInput,
      output: savedRef,
      permission: "schedule.manage",
      audit: "change",
      auditAction: "removal.confirm",
      seenWith: "snapshot.read",
      reason: ({ reason }) => reason,
      target: async (_, { id }) => {
        const { clusterId, clusterName, datacenter } = await removals.find(id);
        const label = `${datacenter} in ${clusterName}`;
        return { kind: "removal", id, label, places: [{ clusterId, datacenter }] };
      },
      run: async (context, input) => {
        const row = await removals.find(input.id);
        const { clusterId, datacenter } = row;
        const effect = confirmedWords(row);
        const asked = { operation: "removals.confirm", input, clusterId, datacenter, ...effect };
        const waiting = await approvals.hold(context, asked);
        if (waiting !== null) return { id: waiting, waiting: true };
        await removals.confirm(input.id, { name: context.caller.name, reason: input.reason }, context.tx);
        return { id: input.id };
      },
    }),
  };
}
