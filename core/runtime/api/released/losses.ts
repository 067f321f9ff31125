import { z } from "zod";
import { datacenterLosses, type Loss, loss } from "#core/inspect/changes/contract.ts";
import type { createLossOperations, LossReports } from "#core/inspect/changes/index.ts";
import { toScopeKey } from "#core/kernel/operations/scope.ts";
import { releasedRemoval, toRemoval } from "./removal.ts";
import { replaceOperationOutput } from "./replace-output.ts";

const releasedLoss = loss.extend({ isCritical: z.boolean() });
const releasedState = datacenterLosses.extend({
  losses: z.array(releasedLoss),
  /** The latest open large loss. */
  removal: releasedRemoval.nullable(),
});

export const createReleasedLossOperations = (
  { "losses.list": today }: ReturnType<typeof createLossOperations>,
  { losses }: { losses: Pick<LossReports, "listOpenLarge"> },
) => ({
  "losses.list": replaceOperationOutput(today, {
    output: z.object({ datacenters: z.array(releasedState) }),
    async run(context, input) {
      const { datacenters } = await today.run(context, input);
      const removals = (await losses.listOpenLarge({ ...input, reach: context.reach })).map(toRemoval);
      return {
        datacenters: datacenters.map((state) => ({
          ...state,
          losses: state.losses.map(toReleasedLoss),
          removal: removals.find((largeLoss) => toScopeKey(largeLoss) === toScopeKey(state)) ?? null,
        })),
      };
    },
  }),
});

/** Programs apply these selections without reading warnings. With `onlyMissing`, a plan leaves out the items that need one. */
function toReleasedLoss(today: Loss): z.infer<typeof releasedLoss> {
  const parts = today.parts.map((part) => ({
    ...part,
    selections: part.selections.map((selection) => ({ ...selection, onlyMissing: true as const })),
  }));
  const selections = parts.flatMap((part) => part.selections);
  return { ...today, parts, selections, isCritical: today.severity === "critical" };
}
