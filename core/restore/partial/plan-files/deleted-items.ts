import type { PartialRestoreFiles } from "./files.ts";
import type { PlanItem } from "./plan-item.ts";
import { loadPlanResults } from "./results.ts";

/** What a partial restore has deleted or is deleting right now, without what it has skipped or undone. */
export async function* readDeletedItems(files: PartialRestoreFiles, id: string): AsyncGenerator<PlanItem> {
  const { byItem, open } = await loadPlanResults(files, id);
  for await (const item of files.readItems(id)) {
    if (item.action === "delete" && (byItem.get(item.n)?.result === "applied" || open.includes(item.n)))
      yield item;
  }
}
