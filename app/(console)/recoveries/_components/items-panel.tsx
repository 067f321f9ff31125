"use client";

import { Button } from "@mantine/core";
import { useInfiniteQuery } from "@tanstack/react-query";
import type { ReactNode } from "react";
import { textParam } from "#app/_client/url/url-params.ts";
import { useUrlState } from "#app/_client/url/use-url-state.ts";
import { ChangeRow } from "#app/_ui/restores/change-row.tsx";
import { LongList } from "#app/_ui/restores/long-list.tsx";
import { ErrorNote } from "#app/_ui/status/error-panel.tsx";
import { SkeletonList } from "#app/_ui/status/skeleton-rows.tsx";
import { formatNumber } from "#app/_ui/text/format.ts";
import { ChangeSymbol } from "#app/_ui/values/change-symbol.tsx";
import type { PartialRestoreDetail, PartialRestoreItem } from "#core/restore/partial/contract.ts";
import { countWrites } from "#core/restore/partial/names.ts";
import {
  findDefaultFilter,
  type ItemFilterValue,
  isItemFilterValue,
  listItemFilters,
  type PlanItemFilter,
} from "../_lib/item-text.ts";
import { partialRestoreItemsQuery } from "../queries.ts";
import { ItemRow } from "./item-row.tsx";
import classes from "./partial-restores.module.css";

const params = { show: textParam };

/** A shorter list is quicker to read than to filter. */
const unfilteredMax = 20;

const countItems = ({ counts }: PartialRestoreDetail): number => countWrites(counts) + counts.unchanged;

/** Reading a value is audited, so the rows of a longer plan only open with a click. */
const openForApproverMax = 5;

type Props = { row: PartialRestoreDetail; isApprover: boolean };

/** Every key and record of the plan, with its action and result. */
export function PlanItemList({ row, isApprover }: Props) {
  const [{ show: requestedFilter }, setParams] = useUrlState(params);
  const show = requestedFilter !== null && isItemFilterValue(requestedFilter) ? requestedFilter : null;
  const total = countItems(row);
  const startsOpen = isApprover
    ? countWrites(row.counts) <= openForApproverMax
    : total === 1 && row.state === "planned" && row.request === null;
  const filter = show ?? findDefaultFilter(row);
  // Open values have the headings of the earlier state, so the rows start again with each state.
  const renderItemRow = (item: PartialRestoreItem) => (
    <ItemRow
      key={`${row.state} ${isApprover} ${item.key}`}
      plan={row}
      item={item}
      startsOpen={startsOpen && item.kind === "kv"}
    />
  );
  return (
    <div className={classes.list}>
      {(total > unfilteredMax || show !== null) && (
        <Filters
          filters={listItemFilters(row.counts)}
          chosen={show}
          onChoose={(next) => setParams({ show: next })}
        />
      )}
      <PlanItemRows id={row.id} show={filter} hasItems={total > 0} toRow={renderItemRow} />
      {show === null && filter !== null && (
        <ul className={classes.unchanged}>
          <ChangeRow
            symbol={<ChangeSymbol sign="=" tone="idle" />}
            name={<span className="t2">{formatNumber(row.counts.unchanged)} unchanged</span>}
            outcome={null}
          >
            <PlanItemRows
              id={row.id}
              show="unchanged"
              label="Unchanged items"
              hasItems
              toRow={renderItemRow}
            />
          </ChangeRow>
        </ul>
      )}
      {total > 0 && row.withoutValuesText !== null && (
        <p className={`t3 fs12 ${classes.more}`}>Only sizes are shown. {row.withoutValuesText}</p>
      )}
    </div>
  );
}

type FiltersProps = {
  filters: readonly PlanItemFilter[];
  chosen: ItemFilterValue | null;
  onChoose: (show: ItemFilterValue | null) => void;
};

function Filters({ filters, chosen, onChoose }: FiltersProps) {
  if (filters.length < 2 && chosen === null) return null;
  return (
    <fieldset className={classes.filters} style={{ margin: 0, borderWidth: "0 0 1px" }}>
      <legend className="sr-only">Show</legend>
      <button
        type="button"
        className={classes.filter}
        aria-pressed={chosen === null}
        onClick={() => onChoose(null)}
      >
        All
      </button>
      {filters.map(({ show, word, count }) => (
        <button
          key={show}
          type="button"
          className={classes.filter}
          aria-pressed={chosen === show}
          onClick={() => onChoose(chosen === show ? null : show)}
        >
          {word} <span className="tn">{formatNumber(count)}</span>
        </button>
      ))}
    </fieldset>
  );
}

type ItemsProps = {
  id: string;
  /** A list with commas of actions and results. */
  show: string | null;
  label?: string;
  hasItems: boolean;
  toRow: (item: PartialRestoreItem) => ReactNode;
};

export function PlanItemRows({
  id,
  show,
  label = "Planned changes",
  hasItems,
  toRow: renderItemRow,
}: ItemsProps) {
  const query = useInfiniteQuery({
    ...partialRestoreItemsQuery(id, show ?? ""),
    // A page that was opened during the planning came with an empty list.
    refetchOnMount: ({ state }) => (hasItems && state.data?.pages[0]?.rows.length === 0 ? "always" : true),
  });
  const rows = (query.data?.pages ?? []).flatMap((page) => page.rows);
  const isMissing = query.data === undefined || (hasItems && rows.length === 0);
  if (query.isPending || (isMissing && query.isFetching)) return <SkeletonList rows={8} />;
  if (isMissing && query.isError) {
    return (
      <div className={classes.message}>
        <ErrorNote title="Could not load the plan." error={query.error}>
          <Button size="xs" onClick={() => void query.refetch()}>
            Try again
          </Button>
        </ErrorNote>
      </div>
    );
  }
  if (rows.length === 0) {
    return (
      <p className={`t3 ${classes.message}`}>
        {show === null ? "The plan is empty." : "Nothing matches this filter."}
      </p>
    );
  }
  return (
    <>
      <LongList label={label}>{rows.map(renderItemRow)}</LongList>
      {query.hasNextPage && (
        <div className={classes.more}>
          {query.isFetchNextPageError && <ErrorNote title="Could not load more." error={query.error} />}
          <Button size="xs" loading={query.isFetchingNextPage} onClick={() => void query.fetchNextPage()}>
            Show more
          </Button>
        </div>
      )}
    </>
  );
}
