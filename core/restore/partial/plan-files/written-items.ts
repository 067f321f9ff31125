import type { PartialRestoreFiles } from "./files.ts";
import { type PlanItem, parsePlanItem } from "./plan-item.ts";
import { loadPlanResults } from "./results.ts";

export type WrittenItem = Pick<PlanItem, "id" | "kind">;

/**
 * The keys and records that had the snapshot's value after a partial restore, whether it wrote them or someone else
 * did.
 */
export async function* readWrittenItems(files: PartialRestoreFiles, id: string): AsyncGenerator<WrittenItem> {
  const results = await loadPlanResults(files, id);
  for await (const { text } of files.readLines(id, "items")) {
    const item = parsePlanItem(text);
    const result = results.byItem.get(item.n)?.result;
    if (item.want !== null && (result === "applied" || result === "matched")) yield item;
  }
}
