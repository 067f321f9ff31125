import type { ClusterService } from "#core/platform/clusters/index.ts";
import { getSettingsEntryName } from "./ambiguities.ts";
import { type Entry, listFields } from "./entry-fields.ts";
import { type DeclaredSettings, type EntryKind, entryKinds, listRawEntries } from "./read-settings-file.ts";
import { findRenamedItem, type RenameDeps } from "./renames.ts";
import { readSavedItems, type SavedItem, type SavedItemDeps } from "./saved-items.ts";

/** An entry with the item that it configures, unless that is new. */
export type MatchedEntry = {
  kind: EntryKind;
  index: number;
  entry: Entry;
  fields: string[];
  saved: SavedItem | undefined;
};

export type MatchDeps = SavedItemDeps & RenameDeps & { clusters: Pick<ClusterService, "findIdByNameOrId"> };

/**
 * Finds the saved item of each entry, by its name or its scope. Of two entries for the same one, the last counts.
 * @param managedIds the items that the file managed until now. Only these can be renamed.
 */
export async function matchEntries(
  { settings, rawSettings }: { settings: DeclaredSettings; rawSettings: unknown },
  managedIds: readonly string[],
  deps: MatchDeps,
): Promise<MatchedEntry[]> {
  const matchedEntries: MatchedEntry[] = [];
  /** A reference also finds a cluster by a former name, unless an entry takes that name. */
  async function findClusterId(name: string): Promise<string | null | undefined> {
    const declared = matchedEntries.find(
      ({ kind, entry }) => kind === "clusters" && getSettingsEntryName(entry) === name,
    );
    return declared === undefined ? deps.clusters.findIdByNameOrId(name) : declared.saved?.id;
  }
  for (const kind of entryKinds) {
    const entries: readonly Entry[] = settings[kind];
    if (entries.length === 0) continue;
    const items = await readSavedItems(kind, deps);
    const names = entries.map(getSettingsEntryName);
    const changes = {
      newEntries: entries.filter((_, index) => !items.some(({ name }) => name === names[index])),
      leftItems: items.filter(({ id, name }) => managedIds.includes(id) && !names.includes(String(name))),
    };
    async function findItem(entry: Entry): Promise<SavedItem | undefined> {
      if ("name" in entry)
        return (
          items.findLast(({ name }) => name === entry.name) ?? findRenamedItem(deps, kind, entry, changes)
        );
      const clusterId = await findClusterId(entry.cluster);
      return items.find((item) => item.clusterId === clusterId && item.datacenter === entry.datacenter);
    }
    const rawEntries = listRawEntries(rawSettings, kind);
    for (const [index, entry] of entries.entries())
      if (names.lastIndexOf(getSettingsEntryName(entry)) === index)
        matchedEntries.push({
          kind,
          index,
          entry,
          fields: listFields(rawEntries[index] ?? {}),
          saved: await findItem(entry),
        });
  }
  return matchedEntries;
}
