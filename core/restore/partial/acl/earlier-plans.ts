import type { Clock } from "#core/kernel/time/clock.ts";
import { dayMs } from "#core/kernel/time/durations.ts";
import { valuesKeptDays } from "../contract.ts";
import type { PartialRestoreFiles } from "../plan-files/files.ts";
import { loadPlanResults } from "../plan-files/results.ts";
import { parseSelections } from "../rows.ts";
import { hasAclSelection } from "../selection/selection.ts";
import type { PartialRestoreRecord, PartialRestoreStore } from "../store.ts";

/**
 * The links that Consul has forgotten because of earlier partial restores. A token keeps its link to a deleted policy
 * only until the token is written. If a policy is restored, undone and restored again, only the first plan still knows
 * which tokens used it.
 */
export type EarlierPlans = {
  /** The ID in the snapshot by the ID of the restored policy or role. */
  oldIds: Map<string, string>;
  /** The dead links that a write erased or left out, by token or role. They only count while that write is its last one. */
  erased: Map<string, { index: number; ids: string[] }>;
};

export async function readAclHistoryFromPlans(
  { store, files, clock }: { store: PartialRestoreStore; files: PartialRestoreFiles; clock: Clock },
  dc: Pick<PartialRestoreRecord, "clusterId" | "datacenter">,
): Promise<EarlierPlans> {
  const earlier: EarlierPlans = { oldIds: new Map(), erased: new Map() };
  const rows = await store.listApplied(dc, new Date(clock.nowMs() - valuesKeptDays * dayMs));
  for (const { id } of rows.filter((row) => hasAclSelection(parseSelections(row)))) {
    const results = await loadPlanResults(files, id);
    for await (const { n, kind, action, deadLinks, id: oldId } of files.readItems(id)) {
      const { index = 0, ref = oldId } = results.byItem.get(n) ?? {};
      if (action === "create" && ref !== oldId && (kind === "acl-policy" || kind === "acl-role"))
        earlier.oldIds.set(ref, oldId);
      if (deadLinks === undefined) continue;
      const holderId = action === "create" ? ref : deadLinks.of;
      if (index > (earlier.erased.get(holderId)?.index ?? 0))
        earlier.erased.set(holderId, { index, ids: deadLinks.ids });
    }
  }
  return earlier;
}
