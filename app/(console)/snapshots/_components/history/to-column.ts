import type { Column } from "#app/_ui/table/column.ts";
import type { Times } from "#app/_ui/text/times.ts";
import type { SnapshotRow } from "#core/backup/snapshots/contract.ts";
import { cellContent } from "./cells.tsx";
import type { Column as HistoryColumn } from "./columns.ts";
import classes from "./history-table.module.css";
import { wideCell } from "./wide-cell.tsx";

/** A column of the history with its cells. @param isByDay headings above the rows name their days */
export function toColumn(
  { key, label, numeric = false, phone }: HistoryColumn,
  shown: readonly HistoryColumn[],
  times: Times,
  isByDay: boolean,
): Column<SnapshotRow> {
  const wideAt = (row: SnapshotRow) => {
    const wide = wideCell(row);
    return wide?.keys.includes(key) ? wide : null;
  };
  return {
    id: key,
    head: key === "taken" ? `${label} (${times.city})` : label,
    numeric,
    columnClass: key === "note" ? classes.rest : undefined,
    phone,
    sortFirst: "descending",
    span: (row) => wideAt(row)?.keys.filter((one) => shown.some((column) => column.key === one)).length ?? 1,
    cell: (row) => wideAt(row)?.content ?? cellContent(key, row, isByDay),
  };
}
