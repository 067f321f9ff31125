"use client";

import { textParam } from "#app/_client/url/url-params.ts";
import { useUrlState } from "#app/_client/url/use-url-state.ts";
import { ChangeRow } from "#app/_ui/restores/change-row.tsx";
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
import { ItemRow } from "./item-row.tsx";
import { PlanItemRows } from "./item-rows.tsx";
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
