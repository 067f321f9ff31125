import type { DownloadName } from "#core/kernel/text/download-name.ts";
import { buildRowsByEntrySql } from "../reading/page-sql.ts";
import { toAuditEntry } from "../reading/rows.ts";
import type { AuditStore } from "../store.ts";
import { type AuditSearchTerm, toActionSearchKey } from "./terms.ts";

/** Snapshots only share a name if they have the same datacenter name, raft index and second. */
const deletionsMax = 100;

/**
 * Entries name a snapshot by its ID, so a file name stands for the IDs of its snapshots. The history knows them, and
 * after a deletion, that entry does.
 */
export async function resolveFileNameTerm(store: AuditStore, name: DownloadName): Promise<AuditSearchTerm> {
  const { queryJson, dialect, onDatabase } = store;
  const term = { text: name.fileName, keys: [] };
  const phrase = onDatabase.buildFullTextQuery(
    [term, { text: "", keys: [toActionSearchKey("snapshot.delete")] }],
    {},
    false,
  );
  const range = { low: 1, high: (await store.readBounds()).last ?? 0 };
  const entries = await onDatabase.findMatches(queryJson, phrase, range, "older", deletionsMax);
  const deletedIds = (await store.queryRows(buildRowsByEntrySql(dialect, entries)))
    .map((row) => toAuditEntry(row).targetId)
    .filter((id) => id !== null);
  return { ...term, ids: [...(await store.listSnapshotIdsByFileName(name)), ...deletedIds] };
}
