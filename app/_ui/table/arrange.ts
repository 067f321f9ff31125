import { compareNames } from "#core/kernel/text/compare-names.ts";
import { getColumnId, type TableColumn, type TableSortDirection } from "./column.ts";

type Sort<Row> = { column: TableColumn<Row>; direction: TableSortDirection };

/** Reads `name` or `-name`. An address can name a column that doesn't exist or doesn't sort. */
export function parseSortParam<Row>(
  columns: readonly TableColumn<Row>[],
  text: string | undefined,
): Sort<Row> | null {
  const column = columns.find(
    (candidate) => candidate.sortBy && getColumnId(candidate) === text?.replace(/^-/, ""),
  );
  return column ? { column, direction: text?.startsWith("-") ? "descending" : "ascending" } : null;
}

/** What a click on the heading writes to the address. */
export function toNextSortParam<Row>(column: TableColumn<Row>, now: Sort<Row> | null): string {
  const descends = now?.column === column ? now.direction === "ascending" : column.sortFirst === "descending";
  return `${descends ? "-" : ""}${getColumnId(column)}`;
}

/** Equal rows keep their order. */
export function sortRows<Row>(rows: readonly Row[], sort: Sort<Row> | null): readonly Row[] {
  const sortBy = sort?.column.sortBy;
  if (!sortBy) return rows;
  const sign = sort.direction === "ascending" ? 1 : -1;
  return rows
    .map((row) => ({ row, by: sortBy(row) }))
    .sort(({ by: a }, { by: b }) => {
      if (a === b) return 0;
      if (a === null || b === null) return a === null ? 1 : -1;
      return sign * (typeof a === "number" && typeof b === "number" ? a - b : compareNames(`${a}`, `${b}`));
    })
    .map(({ row }) => row);
}

/** Without case, accents and invisible characters, which pasted text can have. */
export const normalizeForSearch = (text: string): string =>
  text
    .normalize("NFKD")
    .replace(/[\p{Mn}\p{Cf}]/gu, "")
    .toLowerCase();

/** The rows whose text contains each word of the filter. */
export function filterRows<Row>(
  rows: readonly Row[],
  filter: string,
  getSearchText: (row: Row) => string,
): readonly Row[] {
  const words = normalizeForSearch(filter).match(/\S+/g);
  if (words === null) return rows;
  return rows.filter((row) => {
    const text = normalizeForSearch(getSearchText(row));
    return words.every((word) => text.includes(word));
  });
}
