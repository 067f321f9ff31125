import { Panel } from "../layout/panel.tsx";
import { DataTable, type TableProps } from "../table/data-table.tsx";
import { OlderFooter, type Paging } from "./older-footer.tsx";

type Props<Row> = Paging &
  Omit<TableProps<Row>, "rows" | "rowKey"> & { page: { rows: readonly Row[]; nextCursor: string | null } };

/** One page of a list that the server sorts, newest first. `empty` replaces the whole panel. */
export function PagedTable<Row extends { id: string }>({
  page,
  cursor,
  onCursor,
  empty,
  ...table
}: Props<Row>) {
  if (page.rows.length === 0 && cursor === null) return empty;
  return (
    <Panel aria-label={table.label}>
      <DataTable {...table} rows={page.rows} rowKey={({ id }) => id} />
      <OlderFooter
        what={table.label.toLowerCase()}
        nextCursor={page.nextCursor}
        cursor={cursor}
        onCursor={onCursor}
      />
    </Panel>
  );
}
