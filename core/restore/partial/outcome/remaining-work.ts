import type { NextStepName } from "#core/restore/verdict/index.ts";
import { isAclKind } from "../contract.ts";
import type { PartialRestoreFiles } from "../plan-files/files.ts";
import { needsWrite, type PlanItem } from "../plan-files/plan-item.ts";
import { loadPlanResults } from "../plan-files/results.ts";
import type { StoredPlanFacts } from "../rows.ts";
import { addUnrestoredItems } from "./missing.ts";

/** After a plan was applied: adds the items that weren't written, and the steps that the written ones may need. */
export async function addRemainingWork(
  files: PartialRestoreFiles,
  id: string,
  facts: StoredPlanFacts,
): Promise<StoredPlanFacts> {
  const results = await loadPlanResults(files, id);
  const steps = new Set<NextStepName>();
  let { missing } = facts;
  for await (const item of files.readItems(id)) {
    if (!needsWrite(item)) continue;
    const result = results.byItem.get(item.n)?.result;
    if (result !== "applied" && result !== "matched") {
      const cause = result === "conflict" || result === "refused" ? result : "unwritten";
      missing = addUnrestoredItems(missing, cause, [item.label]);
    } else if (isAclKind(item.kind)) steps.add("cachedAcls");
    else if (isIntention(item)) steps.add("cachedIntentions");
  }
  return { ...facts, missing, steps: [...steps] };
}

const isIntention = ({ kind, id }: PlanItem): boolean =>
  kind === "intention" || (kind === "config-entry" && id.startsWith("service-intentions/"));
