import type { ReactNode } from "react";
import { joinClassNames } from "../theme/join-class-names.ts";
import type { TableColumn } from "./column.ts";
import css from "./table.module.css";
import { TableFrame } from "./table-frame.tsx";
import { getPhoneSlot, type RowLook, TableRow } from "./table-row.tsx";

export type TableProps<Row> = {
  /** The accessible name: "API tokens". */
  label: string;
  columns: readonly TableColumn<Row>[];
  rows: readonly Row[];
  rowKey: (row: Row) => string | number;
  /** The menu or button at the end of a row. */
  actions?: (row: Row) => ReactNode;
  /** A line of the full width below a row, or null. */
  below?: (row: Row) => ReactNode;
  look?: (row: Row) => RowLook;
  /** Replaces a table without rows. */
  empty?: ReactNode;
  /** `tall` has room for a `<small>` second line in each cell. */
  density?: "compact" | "tall";
  /** A table of a few short columns stays a table on phones. */
  narrow?: boolean;
  /** The rows are from before, and new ones are loading. */
  stale?: boolean;
  className?: string;
};

type Group<Row> = { key: string; head: ReactNode; rows: readonly Row[] };

type Props<Row> = Omit<TableProps<Row>, "rows"> & {
  /** The columns with the current state of their headings, whose changes don't concern the rows. */
  heads?: readonly TableColumn<Row>[];
} & ({ rows: readonly Row[]; groups?: never } | { rows?: never; groups: readonly Group<Row>[] });

/**
 * A table from its columns, whose rows become cards on phones. It keeps the order of the rows, so it can show one page of
 * a longer list. `SortableTable` sorts and filters a complete list.
 */
export function DataTable<Row>(props: Props<Row>) {
  const { label, columns, rowKey, actions, below, look, empty, density, narrow, stale, className } = props;
  const groups = props.groups ?? [{ key: "", head: null, rows: props.rows }];
  if (empty !== undefined && groups.every(({ rows }) => rows.length === 0)) return empty;
  return (
    <TableFrame>
      <table
        className={joinClassNames(css.table, !narrow && css.cards, density && css[density], className)}
        aria-label={label}
        aria-busy={stale}
        // The keyboard can only scroll a frame in which something takes the focus.
        tabIndex={actions || props.heads ? undefined : 0}
      >
        <Head columns={props.heads ?? columns} hasActions={actions !== undefined} />
        {groups.map(({ key, head, rows }) => (
          <tbody key={key}>
            {head !== null && (
              <tr className={css.group}>
                <th scope="rowgroup" colSpan={columns.length + (actions ? 1 : 0)}>
                  {head}
                </th>
              </tr>
            )}
            {rows.map((row) => (
              <TableRow
                key={rowKey(row)}
                id={rowKey(row)}
                row={row}
                columns={columns}
                actions={actions}
                below={below}
                {...look?.(row)}
              />
            ))}
          </tbody>
        ))}
        {columns.some(({ foot }) => foot !== undefined) && <Foot columns={columns} />}
      </table>
    </TableFrame>
  );
}

const buildSharedCellProps = <Row,>(column: TableColumn<Row>, at: number) => ({
  className: joinClassNames(column.numeric && css.num, column.columnClass),
  "data-phone": getPhoneSlot(column, at),
});

function Head<Row>({ columns, hasActions }: { columns: readonly TableColumn<Row>[]; hasActions: boolean }) {
  return (
    <thead>
      <tr>
        {columns.map((column, index) => (
          <th
            key={column.id ?? column.head}
            scope="col"
            aria-sort={column.sorted}
            {...buildSharedCellProps(column, index)}
          >
            {column.heading ?? <span className={css.heading}>{column.head}</span>}
            {column.afterHead}
          </th>
        ))}
        {hasActions && (
          <th scope="col" className={css.actions}>
            <span className="sr-only">Actions</span>
          </th>
        )}
      </tr>
    </thead>
  );
}

function Foot<Row>({ columns }: { columns: readonly TableColumn<Row>[] }) {
  return (
    <tfoot>
      <tr>
        {columns.map((column, index) => (
          <td key={column.id ?? column.head} {...buildSharedCellProps(column, index)}>
            {column.foot}
          </td>
        ))}
      </tr>
    </tfoot>
  );
}
