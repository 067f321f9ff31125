import type { z } from "zod";
import { type ActContext, operation } from "#core/engine/db/index.ts";
import { conflict, noSuch } from "#core/kernel/errors.ts";
import type { Datacenter } from "#core/kernel/permission.ts";
import { savedRef } from "#core/platform/approvals/contract.ts";
import type { ApprovalService } from "#core/platform/approvals/index.ts";
import {
  confirmRemovalInput,
  lossWords,
  markIntendedInput,
  removalsInput,
  removalsPage,
} from "./contract.ts";
import type { LossReports } from "./losses/reports.ts";
import { isRemovalId } from "./removal-view.ts";
import { confirmedWords, intendedWords } from "./removal-words.ts";
import type { Removals } from "./removals.ts";

const marking = {
  permission: "schedule.manage",
  audit: "change",
  seenWith: "snapshot.read",
  reason: ({ reason }: { reason: string }) => reason,
} as const;

export function createRemovalOperations(deps: {
  removals: Pick<Removals, "confirm" | "find" | "page">;
  approvals: Pick<ApprovalService, "hold">;
  losses: Pick<LossReports, "find">;
  onMarked: () => void;
}) {
  const { removals, losses, approvals } = deps;

  /** A loss and its removal are marked together, whichever the ID names. */
  async function find(id: string) {
    const loss = await losses.find(id);
    const removalId = isRemovalId(id) ? id : (loss?.removalId ?? null);
    return { loss, removal: removalId === null ? null : await removals.find(removalId) };
  }

  async function markIntended(context: ActContext, name: string, input: z.output<typeof markIntendedInput>) {
    const { loss, removal } = await find(input.id);
    const { clusterId, datacenter } = removal ?? loss ?? gone();
    if (loss !== null && loss.count > (input.count ?? loss.count))
      throw conflict(`More is missing by now: ${lossWords(loss.parts)}. Check the loss again.`);
    const effect = removal === null ? intendedWords(loss ?? gone()) : confirmedWords(removal);
    const waiting = await approvals.hold(context, {
      operation: name,
      input,
      clusterId,
      datacenter,
      ...effect,
    });
    if (waiting !== null) return { id: waiting, waiting: true };
    const by = { name: context.caller.name, reason: input.reason };
    if (removal !== null) await removals.confirm(removal.id, by, context.tx);
    await loss?.markIntended(context.tx);
    deps.onMarked();
    return { id: input.id };
  }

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
      ...marking,
      auditAction: "removal.confirm",
      target: async (_, { id }) => targetOf("removal", await removals.find(id)),
      run: (context, input) => markIntended(context, "removals.confirm", input),
    }),
    "losses.markIntended": operation({
      api: ["POST /losses/{id}/intended", "Mark a loss or a removal as intended"],
      input: markIntendedInput,
      output: savedRef,
      ...marking,
      auditAction: "loss.intended",
      target: async (_, { id }) => {
        const { loss, removal } = await find(id);
        return targetOf(removal === null ? "loss" : "removal", removal ?? loss ?? gone());
      },
      run: (context, input) => markIntended(context, "losses.markIntended", input),
    }),
  };
}

function gone(): never {
  throw noSuch("loss");
}

const targetOf = (
  kind: string,
  { id, clusterId, clusterName, datacenter }: Datacenter & { id: string; clusterName: string },
) => ({
  kind,
  id,
  label: `${datacenter} in ${clusterName}`,
  scopes: [{ clusterId, datacenter }],
});
