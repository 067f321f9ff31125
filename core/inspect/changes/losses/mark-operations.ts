import type { z } from "zod";
import { type ActContext, operation, type Tx } from "#core/engine/db/index.ts";
import type { SeenClock } from "#core/kernel/clock.ts";
import { conflict, noSuch } from "#core/kernel/errors.ts";
import { savedRef } from "#core/platform/approvals/contract.ts";
import type { ApprovalService } from "#core/platform/approvals/index.ts";
import { confirmRemovalInput, lossWords, markIntendedInput } from "../contract.ts";
import type { StoredLoss } from "./loss.ts";
import { countOfParts } from "./lost-counts.ts";
import type { LossStore } from "./store.ts";
import { intendedWords } from "./words.ts";

const marking = {
  output: savedRef,
  permission: "schedule.manage",
  audit: "change",
  seenWith: "snapshot.read",
  reason: ({ reason }: { reason: string }) => reason,
} as const;

/** Marks a loss as intended. The API has two addresses for that. */
export function createMarkOperations(deps: {
  store: LossStore;
  approvals: Pick<ApprovalService, "hold">;
  clock: SeenClock;
}) {
  const { store, approvals, clock } = deps;

  async function find(id: string, noun: "loss" | "removal", tx?: Tx): Promise<StoredLoss> {
    const loss = await store.find(id, tx);
    if (loss === null) throw noSuch(noun);
    return loss;
  }

  async function mark(context: ActContext, name: string, input: z.output<typeof markIntendedInput>) {
    const loss = await find(input.id, "loss", context.tx);
    const { clusterId, datacenter, markedBy, parts } = loss;
    if (markedBy !== null) throw conflict(`${markedBy} has already confirmed this.`);
    if (loss.endedAt !== null) throw conflict("The records are back. There is nothing to confirm.");
    if (input.count !== undefined && countOfParts(parts) > input.count)
      throw conflict(`More is missing by now: ${lossWords(parts)}. Check the loss again.`);
    const waiting = await approvals.hold(context, {
      operation: name,
      input,
      clusterId,
      datacenter,
      ...intendedWords(loss),
    });
    if (waiting !== null) return { id: waiting, waiting: true };
    await store.mark(loss, { markedBy: context.caller.name, reason: input.reason }, clock, context.tx);
    return { id: input.id };
  }

  return {
    "removals.confirm": operation({
      api: ["POST /removals/{id}/confirm", "Mark a large loss as intended"],
      input: confirmRemovalInput,
      ...marking,
      auditAction: "removal.confirm",
      target: async (_, { id }) => ({ ...targetOf(await find(id, "removal")), kind: "removal" }),
      run: (context, input) => mark(context, "removals.confirm", input),
    }),
    "losses.markIntended": operation({
      api: ["POST /losses/{id}/intended", "Mark a loss as intended"],
      input: markIntendedInput,
      ...marking,
      auditAction: "loss.intended",
      target: async (_, { id }) => targetOf(await find(id, "loss")),
      run: (context, input) => mark(context, "losses.markIntended", input),
    }),
  };
}

const targetOf = (loss: StoredLoss) => ({
  kind: "loss",
  id: loss.id,
  label: `${loss.datacenter} in ${loss.clusterName}`,
  scopes: [{ clusterId: loss.clusterId, datacenter: loss.datacenter }],
});
