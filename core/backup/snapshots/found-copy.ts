// A found copy is a snapshot that Snapkeep wrote to a destination and that its database didn't know, usually because the
// database was restored. Only its row has a file name that ends in its own ID: uploads get a new one. A copy doesn't say
// whether it was taken in consistent mode, so it can be suggested, but never counts as the latest good snapshot.
// A copy whose name marks it as a safety snapshot or as stale doesn't match, so it stays an upload and isn't suggested.
//
// An archive that `snapkeep import` has returned from the archive folder to its datacenter is suggested in the same way.
// For retention, it stays an upload, because that folder also has the files that users have uploaded.

export const formatArchiveFolderRequestLine = (id: string): string => `file ${id}.snap (archive folder)`;

export const isFoundCopy = ({ id, requestLine }: { id: string; requestLine: string | null }): boolean =>
  requestLine?.includes(`Z-${id}.snap`) === true || requestLine === formatArchiveFolderRequestLine(id);

const hasOwnNameSql = (row: string): string =>
  `"${row}"."requestLine" LIKE '%Z-' || "${row}"."id" || '.snap%'`;

export const isFoundCopySql = `(${hasOwnNameSql("Snapshot")}
  OR "Snapshot"."requestLine" = '${formatArchiveFolderRequestLine(`' || "Snapshot"."id" || '`)}')`;

/** Whether this row of the snapshots is a file that Snapkeep didn't take. */
export const isUploadSql = (row: string): string =>
  `("${row}"."mode" = 'file' AND NOT COALESCE(${hasOwnNameSql(row)}, false))`;
