import type { Clock } from "#core/kernel/clock.ts";
import { dayMs } from "#core/kernel/durations.ts";
import { valuesKeptDays } from "../contract.ts";
import type { PartialRestoreFiles } from "../plan-files/files.ts";
import { parsePlanItem } from "../plan-files/plan-item.ts";
import { loadResults } from "../plan-files/results.ts";
import { parseSelections } from "../rows.ts";
import { selectsAcls } from "../selection/selection.ts";
import type { PartialRestoreRecord, PartialRestoreStore } from "../store.ts";

/** What Snapkeep's own writes took from Consul's knowledge of links, so that a policy can be restored a second time. */
export type EarlierPlans = {
  /** The ID in the snapshot by the ID of the restored policy or role. */
  oldIds: Map<string, string>;
  /** The dead links that a write erased, by token or role. They only count while that write is its last one. */
  erased: Map<string, { index: number; ids: string[] }>;
};

export async function readEarlierPlans(
  { store, files, clock }: { store: PartialRestoreStore; files: PartialRestoreFiles; clock: Clock },
  dc: Pick<PartialRestoreRecord, "clusterId" | "datacenter">,
): Promise<EarlierPlans> {
  const found: EarlierPlans = { oldIds: new Map(), erased: new Map() };
  const rows = await store.appliedIn(dc, new Date(clock.nowMs() - valuesKeptDays * dayMs));
  for (const { id } of rows.filter((row) => selectsAcls(parseSelections(row)))) {
    const results = await loadResults(files, id);
    for await (const { text } of files.lines(id, "items")) {
      const { n, kind, action, deadLinks, id: oldId } = parsePlanItem(text);
      const { index = 0, ref = oldId } = results.of.get(n) ?? {};
      if (action === "create" && ref !== oldId && (kind === "acl-policy" || kind === "acl-role"))
        found.oldIds.set(ref, oldId);
      if (deadLinks !== undefined && index > (found.erased.get(deadLinks.of)?.index ?? 0))
        found.erased.set(deadLinks.of, { index, ids: deadLinks.ids });
    }
  }
  return found;
}
