import { isRecord } from "#core/kernel/collections/is-record.ts";
import { fillInSavedSecrets, omitEmptyFileFields } from "./empty-files.ts";
import { addDefaults, buildEdit, type Entry, type FieldValues } from "./entry-fields.ts";
import type { LastApplied } from "./last-applied.ts";
import { type MatchDeps, type MatchedEntry, matchEntries } from "./match-entries.ts";
import { filterEntryFileFields, type SettingsFile } from "./read-settings-file.ts";
import { explainRefusedMove, type MoveDeps } from "./refused-moves.ts";

export type PlanDeps = MatchDeps & MoveDeps;

export type PlannedEdit = MatchedEntry & {
  edit: FieldValues;
  /** Those of the item's last entry, if they are known. */
  earlierFields: string[] | undefined;
  hasEmptyFile: boolean;
  /** Why the edit lacks the entry's location. */
  refusedMove: string | null;
};

/** Works out the edit of each entry, without changing anything. It can wait for Consul and for destinations. */
export async function planEdits(
  read: SettingsFile,
  applied: LastApplied | null,
  deps: PlanDeps,
): Promise<PlannedEdit[]> {
  const plannedEdits: PlannedEdit[] = [];
  const movedIds: string[] = [];
  for (const matchedEntry of await matchEntries(read, applied?.ids ?? [], deps)) {
    const { kind, index, entry, fields, saved } = matchedEntry;
    const emptyFields = filterEntryFileFields(read.fileFields, kind, index).filter(({ isEmpty }) => isEmpty);
    let entryWithSecrets: Entry = entry;
    if ("addresses" in entry) entryWithSecrets = omitEmptyFileFields(entry, emptyFields, saved?.addresses);
    else if ("name" in entry && isRecord(saved?.config))
      entryWithSecrets = fillInSavedSecrets(entry, emptyFields, saved.config);
    const earlierFields = saved && applied?.fields[saved.id];
    const values = addDefaults(kind, entryWithSecrets, fields);
    // The file is the truth, so a datacenter's new rules take nothing from its cluster's.
    const edit =
      kind === "retention" && saved === undefined ? values : buildEdit(values, fields, earlierFields);
    const refusedMove = await explainRefusedMove(matchedEntry, edit, movedIds, deps);
    plannedEdits.push({
      ...matchedEntry,
      edit: refusedMove === null ? edit : { ...edit, config: undefined },
      earlierFields,
      hasEmptyFile: emptyFields.length > 0,
      refusedMove,
    });
  }
  return plannedEdits;
}
