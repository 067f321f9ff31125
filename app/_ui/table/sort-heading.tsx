import { toNextSortParam } from "./arrange.ts";
import type { Column, Direction } from "./column.ts";
import css from "./table.module.css";

/**
 * Turns a column's heading into the button that sorts by it.
 * @param sorted undefined if the rows are sorted by another column
 * @param onSort gets `name` or `-name`
 */
export function withSortHeading<Row>(
  column: Column<Row>,
  sorted: Direction | undefined,
  onSort: (sort: string) => void,
): Column<Row> {
  const next = toNextSortParam(column, sorted === undefined ? null : { column, direction: sorted });
  const heading = (
    <button key="sort" type="button" className={css.heading} onClick={() => onSort(next)}>
      {column.head}
    </button>
  );
  return { ...column, heading, sorted };
}
