// A plan from a list of differences is bound to what that list showed. If a colleague repairs a key while the user reads
// the list, the plan must not overwrite that repair.
import type { NewPlanItem } from "../plan-files/plan-item.ts";
import { type PlanChoice, toKindAndIdentity } from "../selection/selection.ts";
import { formatQuotedNames } from "./plan-notes.ts";

/** `index`: its ModifyIndex in the datacenter now, or 0 if it is missing. */
type Write = Pick<NewPlanItem, "kind" | "id" | "label" | "index">;
export type ListCheck = ReturnType<typeof createChangedSinceListedCheck>;

export function createChangedSinceListedCheck({ listedIndexes }: Pick<PlanChoice, "listedIndexes">) {
  const skippedLabels: string[] = [];
  return {
    /** Whether the plan has to skip this write, because the key or record has changed since the list was made. */
    skipIfChangedSinceListed({ kind, id, label, index }: Write): boolean {
      const hasChanged = (listedIndexes.get(toKindAndIdentity(kind, id)) ?? index) !== index;
      if (hasChanged) skippedLabels.push(label);
      return hasChanged;
    },
    skippedLabels,
    buildNotes: (): string[] =>
      skippedLabels.length === 0
        ? []
        : [`The plan skips items that changed after the comparison: ${formatQuotedNames(skippedLabels)}.`],
  };
}
