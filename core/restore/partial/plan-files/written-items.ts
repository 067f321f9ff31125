import type { PartialRestoreFiles } from "./files.ts";
import type { PlanItem } from "./plan-item.ts";
import { type ItemResult, loadPlanResults } from "./results.ts";

export type WrittenItem = Pick<PlanItem, "id" | "kind"> & ItemResult & { isCreated: boolean };

/** The keys and records that a partial restore was to write, each with what became of it. */
export async function* readWrittenItems(files: PartialRestoreFiles, id: string): AsyncGenerator<WrittenItem> {
  const results = await loadPlanResults(files, id);
  for await (const item of files.readItems(id)) {
    const result = results.byItem.get(item.n);
    if (item.want !== null && result !== undefined)
      yield { ...result, id: item.id, kind: item.kind, isCreated: item.action === "create" };
  }
}
