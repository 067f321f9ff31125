import type { PartialRestoreFiles } from "./files.ts";
import { type PlanItem, parsePlanItem } from "./plan-item.ts";
import { type ItemResult, loadPlanResults } from "./results.ts";

export type WrittenItem = Pick<PlanItem, "id" | "kind"> &
  Pick<ItemResult, "result" | "index" | "ref"> & { isCreated: boolean };

/** The keys and records that a partial restore was to write, each with what became of it. */
export async function* readWrittenItems(files: PartialRestoreFiles, id: string): AsyncGenerator<WrittenItem> {
  const results = await loadPlanResults(files, id);
  for await (const { text } of files.readLines(id, "items")) {
    const item = parsePlanItem(text);
    const result = results.byItem.get(item.n);
    if (item.want !== null && result !== undefined)
      yield {
        id: item.id,
        kind: item.kind,
        result: result.result,
        index: result.index,
        ...(result.ref !== undefined && { ref: result.ref }),
        isCreated: item.action === "create",
      };
  }
}
