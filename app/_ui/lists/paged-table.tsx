import { ActionIcon } from "@mantine/core";
import { IconChevronLeft, IconChevronRight } from "@tabler/icons-react";
import { Panel, PanelFooter } from "../layout/panel.tsx";
import { DataTable, type TableProps } from "../table/data-table.tsx";

type Paging = {
  /** Null on the first page. */
  cursor: string | null;
  onCursor: (cursor: string | null) => void;
};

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

/** Links to the first and to the next page; empty if there is only one. */
function OlderFooter({
  what,
  nextCursor,
  cursor,
  onCursor,
}: Paging & { what: string; nextCursor: string | null }) {
  if (nextCursor === null && cursor === null) return null;
  return (
    <PanelFooter>
      <span className="grow" />
      <ActionIcon
        size="xs"
        aria-label={`Latest ${what}`}
        disabled={cursor === null}
        onClick={() => onCursor(null)}
      >
        <IconChevronLeft aria-hidden />
      </ActionIcon>
      <ActionIcon
        size="xs"
        aria-label={`Older ${what}`}
        disabled={nextCursor === null}
        onClick={() => onCursor(nextCursor)}
      >
        <IconChevronRight aria-hidden />
      </ActionIcon>
    </PanelFooter>
  );
}
