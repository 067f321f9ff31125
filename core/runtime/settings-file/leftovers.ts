// A datacenter's own schedule or rules win over its cluster's. So an item whose entry is gone can override the file.

import type { Operations } from "../operations.ts";
import type { MatchedEntry } from "./match-entries.ts";
import type { EntryKind } from "./read-settings-file.ts";
import { readSavedItems, type SavedItem, type SavedItemDeps } from "./saved-items.ts";

export const settingsFileCallerName = "settings file";

const removeOperations = {
  schedules: "schedules.remove",
  retention: "retention.remove",
  drills: "drills.removeSchedule",
} as const satisfies Partial<Record<EntryKind, keyof Operations>>;

/**
 * An entry that has lost its `datacenter` is the same entry, so its former item goes.
 * @param managedIds the items that the file managed until now
 * @returns the other items that the file has left behind, and that override one of its entries: `prod/dc1 under retention`
 */
export async function removeOrNameLeftovers(
  entries: readonly (MatchedEntry & { id: string })[],
  managedIds: readonly string[],
  deps: SavedItemDeps,
): Promise<string[]> {
  const texts: string[] = [];
  for (const kind of ["schedules", "retention", "drills"] as const) {
    const ids = entries.filter((entry) => entry.kind === kind).map(({ id }) => id);
    const items = ids.length === 0 ? [] : await readSavedItems(kind, deps);
    const findClusterItem = ({ clusterId }: SavedItem) =>
      items.find((item) => ids.includes(item.id) && item.clusterId === clusterId && item.datacenter === null);
    for (const item of items.filter(({ id }) => !ids.includes(id))) {
      const clusterItem = findClusterItem(item);
      if (clusterItem === undefined) continue;
      if (managedIds.includes(item.id) && !managedIds.includes(clusterItem.id))
        await deps.execute(removeOperations[kind], { id: item.id });
      else if (item.byName === settingsFileCallerName)
        texts.push(`${item.clusterName}/${item.datacenter} under ${kind}`);
    }
  }
  return texts;
}
