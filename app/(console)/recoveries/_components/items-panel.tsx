"use client";

import { Button } from "@mantine/core";
import { useInfiniteQuery } from "@tanstack/react-query";
import { textParam } from "#app/_client/url-params.ts";
import { useUrlState } from "#app/_client/use-url-state.ts";
import { Panel, PanelHeader } from "#app/_ui/layout/panel.tsx";
import { LongList } from "#app/_ui/restores/long-list.tsx";
import { ErrorNote } from "#app/_ui/status/error-panel.tsx";
import { SkeletonList } from "#app/_ui/status/skeleton-rows.tsx";
import { Tag } from "#app/_ui/status/state-badge.tsx";
import { StateText } from "#app/_ui/status/state-text.tsx";
import { formatNumber } from "#app/_ui/text/format.ts";
import { ChangeSymbol } from "#app/_ui/values/change-symbol.tsx";
import { KeyName } from "#app/_ui/values/key-name.tsx";
import type { PartialRestore, PartialRestoreItem } from "#core/restore/partial/contract.ts";
import { countWrites } from "#core/restore/partial/names.ts";
import {
  actionWords,
  type Filter,
  filtersOf,
  isShow,
  partsWords,
  resultStates,
  type Show,
  sizeWords,
} from "../_lib/item-words.ts";
import { countOfSelected } from "../_lib/partial-restore-words.ts";
import { partialRestoreItemsQuery } from "../queries.ts";
import classes from "./partial-restores.module.css";

const params = { show: textParam };

/** Every key and record of the plan, with its action and result. Names only, never values. */
export function ItemsPanel({ row }: { row: PartialRestore }) {
  const [{ show: asked }, setParams] = useUrlState(params);
  const show = asked !== null && isShow(asked) ? asked : null;
  const total = countWrites(row.counts) + row.counts.unchanged;
  return (
    <Panel aria-label="Plan">
      <PanelHeader title="Plan" sub={countOfSelected(row, total)} />
      <Filters filters={filtersOf(row.counts)} chosen={show} onChoose={(next) => setParams({ show: next })} />
      <Items id={row.id} show={show} hasItems={total > 0} />
    </Panel>
  );
}

type FiltersProps = {
  filters: readonly Filter[];
  chosen: Show | null;
  onChoose: (show: Show | null) => void;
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

export function Items({ id, show, hasItems }: { id: string; show: Show | null; hasItems: boolean }) {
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
      <LongList className={classes.items} label="Planned changes">
        {rows.map((item) => (
          <Item key={item.key} item={item} />
        ))}
      </LongList>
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

function Item({ item }: { item: PartialRestoreItem }) {
  const result = item.result === null ? null : resultStates[item.result];
  const parts = partsWords(item);
  const isDeleted = item.action === "delete" && item.result === "applied";
  return (
    <li>
      <ChangeSymbol {...actionWords[item.action]} />
      <span className={classes.name}>
        <KeyName
          text={item.name?.text ?? item.label}
          isUtf8={item.name?.isUtf8 ?? true}
          className={item.kind === "kv" ? "trunc" : classes.label}
        />
        {item.closed !== null && <Tag>redacted</Tag>}
        {parts !== "" && <span className="t3 fs12">{parts}</span>}
      </span>
      <span className="t3 fs12 tn nowrap">{sizeWords(item)}</span>
      <span data-result>
        {result !== null && (
          <StateText small state={result.state} word={isDeleted ? "Deleted" : result.word} />
        )}
      </span>
      {item.detail !== "" && <span className={classes.said}>{item.detail}</span>}
      {item.resultText !== "" && <span className={classes.said}>{item.resultText}</span>}
    </li>
  );
}
