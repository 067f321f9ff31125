/**
 * A position in a list with the newest rows first: after the row with this time and ID. Clients treat it as
 * opaque.
 */
export type TimeCursor = { at: Date; id: string };

/** @returns null if the cursor is missing or invalid. */
export function parseTimeCursor(text: string | undefined): TimeCursor | null {
  const [time = "", id = ""] = Buffer.from(text ?? "", "base64url")
    .toString("utf8")
    .split(" ");
  const at = new Date(time);
  return Number.isNaN(at.getTime()) ? null : { at, id };
}

export const formatTimeCursor = ({ at, id }: TimeCursor): string =>
  Buffer.from(`${at.toISOString()} ${id}`).toString("base64url");

type CursorFilter<Column extends string> =
  | Record<string, never>
  | (Record<Column, { lte: Date }> & { OR: (Record<Column, { lt: Date }> | { id: { lt: string } })[] });

/** A query condition for the rows after a cursor, in a list sorted by `column`. */
export function toCursorFilter<Column extends string>(
  column: Column,
  cursor: TimeCursor | null,
): CursorFilter<Column> {
  if (cursor === null) return {};
  const { at, id } = cursor;
  return {
    [column]: { lte: at },
    OR: [{ [column]: { lt: at } }, { id: { lt: id } }],
  } as CursorFilter<Column>;
}

/**
 * Cuts the page from the result of a query for `limit` rows plus one.
 * @param getSortTime the time that the list is sorted by.
 */
export function toTimePage<Row extends { id: string }>(
  fetchedRows: readonly Row[],
  limit: number,
  getSortTime: (row: Row) => Date,
): { rows: Row[]; nextCursor: string | null } {
  const rows = fetchedRows.slice(0, limit);
  const last = rows.at(-1);
  const hasMore = fetchedRows.length > limit && last !== undefined;
  return { rows, nextCursor: hasMore ? formatTimeCursor({ at: getSortTime(last), id: last.id }) : null };
}
