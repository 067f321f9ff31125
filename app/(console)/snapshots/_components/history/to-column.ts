import type { TableColumn } from "#app/_ui/table/column.ts";
import type { Times } from "#app/_ui/text/times.ts";
import type { SnapshotRow } from "#core/backup/snapshots/contract.ts";
import { renderHistoryCell } from "./cells.tsx";
import type { HistoryColumn } from "./columns.ts";
import classes from "./history-table.module.css";
import { buildSpanningCell } from "./spanning-cell.tsx";

/** A column of the history with its cells. @param isByDay headings above the rows name their days */
export function toColumn(
  { key, label, numeric = false, phone }: HistoryColumn,
  shownColumns: readonly HistoryColumn[],
  times: Times,
  isByDay: boolean,
): TableColumn<SnapshotRow> {
  const findSpanningCell = (row: SnapshotRow) => {
    const wide = buildSpanningCell(row);
    return wide?.keys.includes(key) ? wide : null;
  };
  return {
    id: key,
    head: key === "taken" ? `${label} (${times.city})` : label,
    numeric,
    columnClass: key === "note" ? classes.rest : undefined,
    phone,
    sortFirst: "descending",
    span: (row) =>
      findSpanningCell(row)?.keys.filter((spannedKey) =>
        shownColumns.some((column) => column.key === spannedKey),
      ).length ?? 1,
    cell: (row) => findSpanningCell(row)?.content ?? renderHistoryCell(key, row, isByDay),
  };
}
