import { listFieldEdits } from "#core/kernel/operations/field-edits.ts";
import type { AuditEdit, SentenceFacts } from "../contract.ts";

/** The changed fields of an entry. Entries store the IDs of clusters, for example in roles, and readers know the names. */
export function listAuditEdits(entry: SentenceFacts, clusterNames: ReadonlyMap<string, string>): AuditEdit[] {
  const replaceClusterIds = (text: string): string =>
    text.replace(/\bc-[a-z0-9]+/g, (id) => clusterNames.get(id) ?? id);
  return listFieldEdits(entry).map((edit) => ({
    ...edit,
    before: edit.before && replaceClusterIds(edit.before),
    after: replaceClusterIds(edit.after),
  }));
}
