"use client";

import { IconPinned } from "@tabler/icons-react";
import { useRef, useState } from "react";
import { useWidth } from "#app/_client/browser/use-width.ts";
import { PlainCheckbox } from "#app/_ui/controls/plain-checkbox.tsx";
import type { TableColumn } from "#app/_ui/table/column.ts";
import { DataTable } from "#app/_ui/table/data-table.tsx";
import { withSortHeading } from "#app/_ui/table/sort-heading.tsx";
import { formatSnapshotDatacenter } from "#app/_ui/text/snapshot-name.ts";
import { useTimeFormatters } from "#app/_ui/text/time.tsx";
import type { Times } from "#app/_ui/text/times.ts";
import type { SnapshotRow, SnapshotSort } from "#core/backup/snapshots/contract.ts";
import { describeDayGroup, groupSnapshotsByDay } from "../../_lib/day-groups.ts";
import {
  assumedWidth,
  type ColumnChoices,
  type HistoryColumn,
  historyColumns,
  listVisibleColumns,
} from "./columns.ts";
import classes from "./history-table.module.css";
import type { SnapshotRowHandlers } from "./row-actions.tsx";
import { RowMenu } from "./row-menu.tsx";
import { toColumn } from "./to-column.ts";
import type { SnapshotRowSelection } from "./use-selection.ts";

type Props = {
  rows: SnapshotRow[];
  edges: { hasPrevious: boolean; hasNext: boolean };
  sort: SnapshotSort;
  onSort: (sort: string) => void;
  choices: ColumnChoices;
  selection: SnapshotRowSelection;
  acts: SnapshotRowHandlers;
  /** The cards of a phone have their own choice of columns. */
  wide: boolean;
  /** The rows belong to another filter or page while the new ones load. */
  stale: boolean;
};

export function HistoryTable({ rows, edges, sort, onSort, choices, selection, acts, wide, stale }: Props) {
  const ref = useRef<HTMLDivElement>(null);
  const width = useWidth(ref);
  const times = useTimeFormatters();
  const sortKey = sort.replace("-", "");
  const direction = sort === sortKey ? "ascending" : "descending";
  // While the next order loads, the rows still have the last one.
  const [isByDay, setByDay] = useState(sortKey === "taken");
  if (!stale && isByDay !== (sortKey === "taken")) setByDay(!isByDay);
  const shownColumns = wide
    ? listVisibleColumns({ ...choices, [sortKey]: true }, width || assumedWidth)
    : historyColumns;
  const groups = groupSnapshotsByDay(rows, edges, times).map((group) => ({
    key: group.day,
    rows: group.rows,
    head: (
      <>
        <b>{times.dayHeading(group.rows[0]?.takenAt)}</b>
        {describeDayGroup(group)}
      </>
    ),
  }));
  return (
    <div ref={ref} className={classes.measured}>
      <DataTable
        label="Snapshots"
        className={classes.table}
        stale={stale}
        columns={[
          createCheckboxColumn(rows, selection, times),
          ...shownColumns.map((column: HistoryColumn) => {
            const plain = toColumn(column, shownColumns, times, isByDay);
            return column.sorts
              ? withSortHeading(plain, column.key === sortKey ? direction : undefined, onSort)
              : plain;
          }),
          pinColumn,
        ]}
        {...(isByDay ? { groups } : { rows })}
        rowKey={({ id }) => id}
        look={({ id }) => ({ selected: selection.has(id) })}
        actions={(row) => <RowMenu row={row} acts={acts} />}
      />
    </div>
  );
}

function createCheckboxColumn(
  rows: readonly SnapshotRow[],
  selection: SnapshotRowSelection,
  times: Times,
): TableColumn<SnapshotRow> {
  const areAllSelected = rows.length > 0 && rows.every((row) => selection.has(row.id));
  const isAnySelected = rows.some((row) => selection.has(row.id));
  return {
    head: "Selected",
    heading: (
      <PlainCheckbox
        label="Select all on this page"
        checked={areAllSelected}
        some={isAnySelected && !areAllSelected}
        onToggle={() => selection.setAll(rows, !areAllSelected)}
      />
    ),
    columnClass: classes.check,
    phone: "hidden",
    cell: (row) => (
      <PlainCheckbox
        label={`Select snapshot of ${formatSnapshotDatacenter(row)} taken ${times.exact(row.takenAt)}`}
        checked={selection.has(row.id)}
        onToggle={(event) => selection.toggle(row, event.shiftKey)}
      />
    ),
  };
}

const pinColumn: TableColumn<SnapshotRow> = {
  head: "Pinned",
  heading: <span className="sr-only">Pinned</span>,
  columnClass: classes.pin,
  phone: "side",
  cell: ({ pinned }) => pinned && <IconPinned size={14} role="img" aria-label="Pinned" />,
};
