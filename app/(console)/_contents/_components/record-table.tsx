import { IconLock } from "@tabler/icons-react";
import type { TableColumn } from "#app/_ui/table/column.ts";
import { DataTable } from "#app/_ui/table/data-table.tsx";
import { formatBytes } from "#app/_ui/text/format.ts";
import type { RecordRow } from "#core/inspect/contents/contract.ts";
import { recordTableTitles, type TableKind } from "./kinds.ts";
import { getRecordColumns } from "./record-columns.tsx";
import css from "./records.module.css";

type Props = {
  kind: TableKind;
  rows: readonly RecordRow[];
  current: string | null;
  onOpen: (identity: string) => void;
};

/** Phones show the record's name and its most important fields. */
const phoneColumns = 4;

/** The records that are loaded so far, in the server's order. */
export function SnapshotRecordTable({ kind, rows, current, onOpen }: Props) {
  const columns = getRecordColumns(kind).map(
    ({ head, num = false, cell }, index): TableColumn<RecordRow> => ({
      head,
      numeric: num,
      className: css.cell,
      ...(index >= phoneColumns && { phone: "hidden" }),
      cell: (row) =>
        index > 0 ? (
          <span className={css.words}>{cell(row.fields, row)}</span>
        ) : (
          <button type="button" className={css.words} onClick={() => onOpen(row.identity)} data-opens>
            {cell(row.fields, row)}
            {row.hasSecrets && <IconLock size={12} className="t3" role="img" aria-label="contains secrets" />}
          </button>
        ),
    }),
  );
  return (
    <DataTable
      label={recordTableTitles[kind]}
      density="compact"
      columns={[
        ...columns,
        {
          head: "Bytes",
          numeric: true,
          className: "t2",
          phone: "hidden",
          cell: ({ bytes }) => formatBytes(bytes),
        },
      ]}
      rows={rows}
      rowKey={({ identity }) => identity}
      look={({ identity }) => ({ selected: identity === current })}
    />
  );
}
