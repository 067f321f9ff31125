import { memo, type ReactNode } from "react";
import { unknownText } from "../text/format.ts";
import { joinClassNames } from "../theme/join-class-names.ts";
import type { TableColumn } from "./column.ts";
import css from "./table.module.css";

export type RowLook = {
  selected?: boolean;
  /** `muted` is disabled or expired. */
  tone?: "muted";
  className?: string;
};

export const getPhoneSlot = <Row,>({ phone }: TableColumn<Row>, at: number) =>
  phone ?? (at === 0 ? "title" : "fact");

type Props<Row> = RowLook & {
  id: string | number;
  row: Row;
  columns: readonly TableColumn<Row>[];
  actions: ((row: Row) => ReactNode) | undefined;
  below: ((row: Row) => ReactNode) | undefined;
};

function Cells<Row>({ row, columns }: Pick<Props<Row>, "row" | "columns">) {
  let next = 0;
  return columns.map((column, index) => {
    if (index < next) return null;
    const span = column.span?.(row) ?? 1;
    next = index + span;
    const Cell = column.rowHead ? "th" : "td";
    const content = column.cell(row);
    const phone = span > 1 && index > 0 ? "line" : getPhoneSlot(column, index);
    return (
      <Cell
        key={column.id ?? column.head}
        scope={column.rowHead ? "row" : undefined}
        colSpan={span > 1 ? span : undefined}
        className={joinClassNames(
          column.numeric && css.num,
          column.wraps && css.wraps,
          column.className,
          column.columnClass,
        )}
        data-phone={phone}
        data-label={phone === "fact" ? column.head : undefined}
        data-none={content === null || undefined}
      >
        {content === null ? unknownText : content}
      </Cell>
    );
  });
}

function PlainRow<Row>({ id, row, columns, actions, below, selected, tone, className }: Props<Row>) {
  const extraLine = below?.(row) ?? null;
  return (
    <>
      <tr
        className={joinClassNames(css.row, className)}
        data-row-id={id}
        data-selected={selected}
        data-tone={tone}
        tabIndex={selected === undefined ? undefined : -1}
      >
        <Cells row={row} columns={columns} />
        {actions && <td className={css.actions}>{actions(row)}</td>}
      </tr>
      {extraLine !== null && (
        <tr className={css.below}>
          <td colSpan={columns.length + (actions ? 1 : 0)}>{extraLine}</td>
        </tr>
      )}
    </>
  );
}

/** While its columns and functions stay the same, sorting, filtering and selecting don't render a row again. */
export const TableRow = memo(PlainRow) as typeof PlainRow;
