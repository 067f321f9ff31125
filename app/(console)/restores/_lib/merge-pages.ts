type Page<Row> = { rows: readonly Row[]; nextCursor: string | null };

/**
 * Merges pages of lists that are sorted by time and ID, and were read with the same cursor. The result ends with the
 * first page that runs out, because its next rows can be newer than the rest of the others.
 */
export function mergePagesNewestFirst<Row extends { id: string }>(
  pages: readonly Page<Row>[],
  getTime: (row: Row) => string,
): Page<Row> {
  const toSortKey = (row: Row) => `${getTime(row)} ${row.id}`;
  const merged = pages.flatMap(({ rows }) => rows).sort((a, b) => (toSortKey(a) < toSortKey(b) ? 1 : -1));
  for (const [at, row] of merged.entries()) {
    const nextCursor = pages.find(({ rows }) => rows.at(-1) === row)?.nextCursor ?? null;
    if (nextCursor !== null) return { rows: merged.slice(0, at + 1), nextCursor };
  }
  return { rows: merged, nextCursor: null };
}
