import { listAncestorFolderIds, listFoldersToOpen } from "./_components/key-path.ts";
import { isTableKind } from "./_components/kinds.ts";
import {
  contentsSummaryQuery,
  keyChildrenQuery,
  keySearchQuery,
  keysPerPage,
  recordsQuery,
} from "./queries.ts";

type Url = {
  records: string | null;
  text: string;
  pattern: string;
  prefix: string | null;
  key: string | null;
};

/** The queries for the URL's part of a snapshot. Never a value, because reading values is logged. */
export function buildContentsQueries(id: string, { records, text, pattern, prefix, key }: Url) {
  const summary = contentsSummaryQuery(id);
  if (isTableKind(records))
    return [summary, recordsQuery({ id, kind: records, ...(text === "" ? {} : { text }) })];
  const folders = [
    "",
    ...listFoldersToOpen(prefix ?? ""),
    ...(key === null ? [] : listAncestorFolderIds(key)),
  ];
  return [
    summary,
    ...[...new Set(folders)].map((folder) => keyChildrenQuery({ id, prefix: folder, limit: keysPerPage })),
    ...(pattern === "" ? [] : [keySearchQuery({ id, pattern })]),
  ];
}
