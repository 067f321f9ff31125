import { AppError, isAppError } from "#core/kernel/errors.ts";
import type { ClusterService } from "#core/platform/clusters/index.ts";
import type { Operations } from "../operations.ts";
import { getSettingsEntryName } from "./ambiguities.ts";
import type { FieldValues } from "./entry-fields.ts";
import type { MatchedEntry } from "./match-entries.ts";
import { describeUnknownCluster, type EntryKind } from "./read-settings-file.ts";
import type { ExecuteSetting } from "./saved-items.ts";

type Deps = { execute: ExecuteSetting; clusters: Pick<ClusterService, "findIdByNameOrId"> };
/** `edit` null: the entry is unchanged. */
type EntryEdit = MatchedEntry & { edit: FieldValues | null };

const saveOperations = {
  clusters: "clusters.update",
  schedules: "schedules.save",
  retention: "retention.save",
  drills: "drills.saveSchedule",
  destinations: "copies.saveDestination",
  channels: "alerts.saveChannel",
} as const satisfies Record<EntryKind, keyof Operations>;

/** @returns the ID of the item. */
async function saveEntry(
  { kind, entry, saved }: MatchedEntry,
  edit: FieldValues,
  deps: Deps,
): Promise<string> {
  const { cluster, ...fields } = edit;
  const clusterId = typeof cluster === "string" ? await deps.clusters.findIdByNameOrId(cluster) : cluster;
  if (typeof cluster === "string" && clusterId === null)
    throw new AppError("invalid_input", describeUnknownCluster(cluster));
  const input = {
    ...fields,
    ...(cluster !== undefined && { clusterId }),
    ...("name" in entry && saved && { id: saved.id }),
  };
  const operation = kind === "clusters" && saved === undefined ? "clusters.create" : saveOperations[kind];
  return ((await deps.execute(operation, input as never)) as { id: string }).id;
}

/**
 * Creates missing items and updates changed ones. It continues after a refusal, to find all of them, so the caller has to
 * roll back if there are any.
 * @returns the ID of each entry's item, and the refusals with their positions.
 */
export async function saveEntries<Edit extends EntryEdit>(edits: readonly Edit[], deps: Deps) {
  const savedEntries: (Edit & { id: string })[] = [];
  const refusals: { position: string; error: AppError }[] = [];
  const refusedClusters = new Set<string | undefined>();
  for (const entryEdit of edits) {
    const { kind, index, entry, edit, saved } = entryEdit;
    if ("cluster" in entry && refusedClusters.has(entry.cluster)) continue;
    try {
      const id =
        edit === null && saved !== undefined ? saved.id : await saveEntry(entryEdit, edit ?? {}, deps);
      const twin = savedEntries.find((other) => other.id === id);
      if (twin !== undefined)
        throw new AppError(
          "invalid_input",
          `${kind}.${twin.index} is for the same cluster, under another name.`,
        );
      savedEntries.push({ ...entryEdit, id });
    } catch (error) {
      if (!isAppError(error) || error.code === "internal") throw error;
      if (kind === "clusters") refusedClusters.add(getSettingsEntryName(entry));
      refusals.push({ position: `${kind}.${index}`, error });
    }
  }
  return { savedEntries, refusals };
}
