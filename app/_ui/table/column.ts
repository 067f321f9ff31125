import type { ReactNode } from "react";

export type TableSortDirection = "ascending" | "descending";

/**
 * Where a cell goes when its row becomes a card. `title` and `side` share the first line. A `fact` follows its heading,
 * a `value` needs none, and a `line` has the whole width.
 */
export type PhoneSlot = "title" | "side" | "fact" | "value" | "line" | "hidden";

export type TableColumn<Row> = {
  head: string;
  /** Null shows a dash in the table, and nothing on a card. */
  cell: (row: Row) => ReactNode;
  /** The name in the address. By default it is the heading in lower case, with hyphens. */
  id?: string;
  /** Replaces the visible heading. */
  heading?: ReactNode;
  /** Follows the heading, outside its button: a count that filters. */
  afterHead?: ReactNode;
  /** Aligns the column at the right. */
  numeric?: boolean;
  /** Lets long text wrap. */
  wraps?: boolean;
  /** Screen readers name the row by this cell. */
  rowHead?: boolean;
  /** The class of the cells. */
  className?: string;
  /** The class of the heading and the cells, such as a width. */
  columnClass?: string;
  /** By default the first column is the `title`, and each other one is a `fact`. */
  phone?: PhoneSlot;
  /** The number of columns that the cell takes in this row. */
  span?: (row: Row) => number;
  /** The cell in a last row of totals. */
  foot?: ReactNode;
  /** The rows arrive sorted by this column. Only a heading that sorts shows this with an arrow. */
  sorted?: TableSortDirection;
  /** What `SortableTable` sorts by. Rows with null come last in both directions. */
  sortBy?: (row: Row) => string | number | null;
  /** The direction of the first click, if it isn't ascending. */
  sortFirst?: TableSortDirection;
};

export const getColumnId = ({ id, head }: { id?: string; head: string }): string =>
  id ?? head.toLowerCase().replaceAll(" ", "-");
