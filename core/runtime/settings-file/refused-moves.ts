import { editDestinationInput } from "#core/backup/destinations/contract.ts";
import type { DestinationService } from "#core/backup/destinations/index.ts";
import { formatShortList } from "#core/kernel/text/format-text.ts";
import type { FieldValues } from "./entry-fields.ts";
import type { MatchedEntry } from "./match-entries.ts";

export type MoveDeps = { destinationService: Pick<DestinationService, "listSnapshotsLeftByMove"> };

const namedSnapshotsMax = 10;

/**
 * Why an entry's new location isn't applied, and the way out. null: it has none, or the move loses nothing.
 * @param movedIds the destinations that earlier entries move. This one is added if it moves, too.
 */
export async function explainRefusedMove(
  { kind, saved }: MatchedEntry,
  { config }: FieldValues,
  movedIds: string[],
  deps: MoveDeps,
): Promise<string | null> {
  if (kind !== "destinations" || saved === undefined) return null;
  const snapshotIds = await deps.destinationService.listSnapshotsLeftByMove(
    editDestinationInput.parse({ id: saved.id, config }),
    movedIds,
  );
  if (snapshotIds === null) return null;
  if (snapshotIds.length === 0) {
    movedIds.push(saved.id);
    return null;
  }
  return `${saved.name} stays in ${saved.place}, which has the only archives of ${formatShortList(snapshotIds, namedSnapshotsMax)}. Snapkeep didn't find them in the new location. Put the old location back into its entry, and add the new location as another destination.`;
}
