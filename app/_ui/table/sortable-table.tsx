"use client";
import { type ReactNode, useMemo, useState } from "react";
import { fieldParam } from "#app/_client/url/url-params.ts";
import { useUrlState } from "#app/_client/url/use-url-state.ts";
import { SearchField } from "../controls/search-field.tsx";
import { formatNumber } from "../text/format.ts";
import { filterRows, parseSortParam, sortRows } from "./arrange.ts";
import type { TableColumn } from "./column.ts";
import { DataTable, type TableProps } from "./data-table.tsx";
import { withSortHeading } from "./sort-heading.tsx";
import css from "./table.module.css";

type Props<Row> = TableProps<Row> & {
  /** The order while the address names none: `name` or `-name`. Without it, the rows stay as they arrive. */
  defaultSort?: string;
  /** The text that the filter searches, and the label of its field: "Filter by name". */
  filter?: { label: string; text: (row: Row) => string };
  /** The page's own filters, in front of the field. */
  toolbar?: ReactNode;
  /** For a second table on a page: its parameters are `name.sort` and `name.filter`. */
  name?: string;
};

/** A shorter list is read faster than it is filtered. */
const filterFromRows = 9;

/**
 * A `DataTable` whose order and filter are in the address. It must get all rows of the list: sorting one page of a longer
 * list would show a wrong first row.
 */
export function SortableTable<Row>({ defaultSort, filter, toolbar, name, ...table }: Props<Row>) {
  const [sortText, setSort] = useTableParam(name, "sort");
  const [words, setWords] = useTableParam(name, "filter");
  const sort = useMemo(
    () => parseSortParam(table.columns, sortText) ?? parseSortParam(table.columns, defaultSort),
    [table.columns, sortText, defaultSort],
  );
  const sorted = useMemo(() => sortRows(table.rows, sort), [table.rows, sort]);
  const rows = filter ? filterRows(sorted, words, filter.text) : sorted;
  const heads = table.columns.map((column): TableColumn<Row> => {
    if (!column.sortBy) return column;
    const direction = sort?.column === column ? sort.direction : undefined;
    return withSortHeading(column, direction, (next) => setSort(next === defaultSort ? "" : next));
  });
  // Once the field has text, it stays, so that it doesn't vanish while its last letter is deleted.
  const [wasFiltered, setWasFiltered] = useState(false);
  if (words !== "" && !wasFiltered) setWasFiltered(true);
  const hasBar = toolbar !== undefined || (filter && (table.rows.length >= filterFromRows || wasFiltered));
  return (
    <>
      {hasBar && (
        <div className={css.toolbar}>
          {toolbar}
          <span className={css.count} role="status">
            {rows !== sorted && `${formatNumber(rows.length)} of ${formatNumber(sorted.length)}`}
          </span>
          {filter && <SearchField label={filter.label} value={words} onChange={setWords} />}
        </div>
      )}
      <DataTable
        {...table}
        rows={rows}
        heads={heads}
        empty={sorted.length === 0 ? table.empty : <NoMatch words={words} onClear={() => setWords("")} />}
      />
    </>
  );
}

function useTableParam(table: string | undefined, param: string): [string, (value: string) => void] {
  const key = table === undefined ? param : `${table}.${param}`;
  const [state, change] = useUrlState<Record<string, string>>(useMemo(() => ({ [key]: fieldParam }), [key]));
  return [state[key] ?? "", (value) => change({ [key]: value })];
}

function NoMatch({ words, onClear }: { words: string; onClear: () => void }) {
  return (
    <p className={css.noMatch}>
      Nothing matches “{words.trim()}”.{" "}
      <button type="button" className="link" onClick={onClear}>
        Clear filter
      </button>
    </p>
  );
}
