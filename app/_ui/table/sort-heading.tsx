import { toNextSortParam } from "./arrange.ts";
import type { TableColumn, TableSortDirection } from "./column.ts";
import css from "./table.module.css";

/**
 * Turns a column's heading into the button that sorts by it.
 * @param sorted undefined if the rows are sorted by another column
 * @param onSort gets `name` or `-name`
 */
export function withSortHeading<Row>(
  column: TableColumn<Row>,
  sorted: TableSortDirection | undefined,
  onSort: (sort: string) => void,
): TableColumn<Row> {
  const next = toNextSortParam(column, sorted === undefined ? null : { column, direction: sorted });
  const heading = (
    <button key="sort" type="button" className={css.heading} onClick={() => onSort(next)}>
      {column.head}
    </button>
  );
  return { ...column, heading, sorted };
}
