import { parseSelections, parseStoredPlanFacts } from "../rows.ts";
import type { PartialRestoreRecord } from "../store.ts";

/**
 * The maximum number of keys, ACL records and config entries that an undo removed: those that the partial restore had
 * created.
 */
export function estimateRemovedByUndo(row: Pick<PartialRestoreRecord, "countsJson" | "selectionJson">) {
  const { counts, created } = parseStoredPlanFacts(row);
  const removedMax = Math.min(counts.create, counts.undone);
  // Plans of older versions have one record per selection.
  const countSelections = (...kinds: string[]) =>
    parseSelections(row).filter((selection) => "kind" in selection && kinds.includes(selection.kind)).length;
  return {
    keys: removedMax,
    acl: Math.min(removedMax, created?.acl ?? countSelections("acl-policy", "acl-role")),
    config: Math.min(removedMax, created?.config ?? countSelections("config-entry", "intention")),
  };
}
