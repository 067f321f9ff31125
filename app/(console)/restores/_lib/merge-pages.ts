type Page<Row> = { rows: readonly Row[]; nextCursor: string | null };

/**
 * Merges pages of lists that are sorted by time and ID, and were read with the same cursor. The result ends with the
 * first page that runs out, because its next rows can be newer than the rest of the others.
 */
export function mergePages<Row extends { id: string }>(
  pages: readonly Page<Row>[],
  timeOf: (row: Row) => string,
): Page<Row> {
  const positionOf = (row: Row) => `${timeOf(row)} ${row.id}`;
  const all = pages.flatMap(({ rows }) => rows).sort((a, b) => (positionOf(a) < positionOf(b) ? 1 : -1));
  for (const [at, row] of all.entries()) {
    const nextCursor = pages.find(({ rows }) => rows.at(-1) === row)?.nextCursor ?? null;
    if (nextCursor !== null) return { rows: all.slice(0, at + 1), nextCursor };
  }
  return { rows: all, nextCursor: null };
}
