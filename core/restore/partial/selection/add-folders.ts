import { createConflictError } from "#core/kernel/errors.ts";
import type { PlanInput } from "../contract.ts";
import type { PartialRestoreFiles } from "../plan-files/files.ts";
import { assertPlanReadable, parseSelections, parseStoredPlanFacts } from "../rows.ts";
import type { PartialRestoreRecord } from "../store.ts";
import { parseListedChoice } from "./listed-choice.ts";
import { isDirectSelection, type PlanChoice } from "./selection.ts";

export type ResolvePlanChoice = (input: PlanInput) => Promise<PlanChoice>;

/**
 * The request for a new plan with the same selection, and what is missing in the folders of its warning.
 * @throws AppError `conflict`
 */
export function buildAddFoldersRequest(
  files: PartialRestoreFiles,
  plan: PartialRestoreRecord,
  choose: ResolvePlanChoice,
) {
  assertPlanReadable(plan);
  const { snapshotId, clusterId, clusterName, datacenter } = plan;
  const { warnings, listedAt } = parseStoredPlanFacts(plan);
  const added = warnings
    .flatMap(({ folders = [] }) => folders)
    .map((prefix) => ({ prefix, onlyMissing: true }));
  if (clusterId === null || plan.state !== "planned")
    throw createConflictError("This plan was already used or isn't ready. Create a new one.");
  if (added.length === 0) throw createConflictError("This plan has no folders to add.");
  const request = {
    snapshotId,
    clusterId,
    clusterName,
    datacenter,
    selections: [...parseSelections(plan), ...added],
  };
  return {
    ...request,
    async choose(): Promise<PlanChoice> {
      const selections = request.selections.filter(isDirectSelection);
      if (listedAt === null) return choose({ ...request, selections });
      await using values = await files.openValues(plan.id);
      return parseListedChoice(await values.read(listedAt), added);
    },
  };
}
