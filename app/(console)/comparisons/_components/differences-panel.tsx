"use client";

import { Button } from "@mantine/core";
import { type UseInfiniteQueryResult, useQueryClient } from "@tanstack/react-query";
import type { ReactNode } from "react";
import { useEffect, useMemo } from "react";
import chip from "#app/_ui/controls/chip.module.css";
import { PatternField } from "#app/_ui/controls/pattern-field.tsx";
import { Panel, PanelHeader } from "#app/_ui/layout/panel.tsx";
import { ErrorNote } from "#app/_ui/status/error-panel.tsx";
import { SkeletonList } from "#app/_ui/status/skeleton-rows.tsx";
import { formatNumber } from "#app/_ui/text/format.ts";
import { kindWords } from "#core/engine/archive/names.ts";
import type { Comparison, DifferenceRow, KindDifference } from "#core/inspect/comparisons/contract.ts";
import { countOf } from "#core/kernel/words.ts";
import { differing, isOftenChurn } from "../_lib/kinds.ts";
import { type ChangeParams, type CompareParams, type ListedChange, listedChanges } from "../_lib/params.ts";
import { toItems } from "../_lib/rows.ts";
import { comparisonQuery } from "../queries.ts";
import classes from "./differences.module.css";
import { DifferencesList } from "./differences-list.tsx";

type Props = {
  actions?: ReactNode;
  comparison: Comparison;
  kind: KindDifference;
  list: UseInfiniteQueryResult;
  rows: readonly DifferenceRow[];
  /** True if this kind only has churn, which is hidden. */
  hidden: boolean;
  params: CompareParams;
  chosen: string | null;
  onChange: ChangeParams;
};

/** The differences of one kind: keys grouped by folder, other records by identity. */
export function DifferencesPanel({
  comparison,
  kind,
  list,
  rows,
  hidden,
  params,
  chosen,
  actions,
  onChange,
}: Props) {
  const words = kindWords(kind.kind, kind.typeName);
  const isKeys = kind.kind === "kv";
  const count = differing(kind) + (params.churn ? kind.churn : 0);
  return (
    <Panel className={classes.panel} aria-busy={list.isFetching}>
      <PanelHeader
        title={words.title}
        sub={
          <span className="tn">
            {formatNumber(count)} {count === 1 ? "differs" : "differ"}
          </span>
        }
        actions={actions}
      />
      {!hidden && (
        <div className={classes.filters}>
          <PatternField
            key={kind.kind}
            value={params.pattern}
            label={isKeys ? "Filter keys by prefix or pattern" : `Filter ${words.many} by name`}
            placeholder={isKeys ? "Prefix or pattern, e.g. checkout/*_key" : "Filter by name"}
            onChange={(pattern) => onChange({ pattern: pattern === "" ? null : pattern, key: null })}
          />
          <Changes kind={kind} params={params} onChange={onChange} />
        </div>
      )}
      <Rows
        comparison={comparison}
        kind={kind}
        list={list}
        rows={rows}
        hidden={hidden}
        params={params}
        chosen={chosen}
        onChange={onChange}
      />
    </Panel>
  );
}

function Rows({ comparison, kind, list, rows, hidden, params, chosen, onChange }: Props) {
  const isKeys = kind.kind === "kv";
  const complete = !list.hasNextPage;
  const items = useMemo(() => toItems(rows, isKeys, complete), [rows, isKeys, complete]);
  const words = kindWords(kind.kind, kind.typeName);
  const client = useQueryClient();
  const again = () => {
    void list.refetch();
    // If the server no longer has the comparison, this request starts it again.
    void client.invalidateQueries({ queryKey: comparisonQuery(comparison.id).queryKey });
  };
  if (hidden) return <Hidden kind={kind} onChange={onChange} />;
  if (list.isError && rows.length === 0) {
    return (
      <div className={classes.said}>
        <ErrorNote title="Could not load differences." error={list.error} />
        <Button size="xs" onClick={again}>
          Try again
        </Button>
      </div>
    );
  }
  if (rows.length === 0 && (list.isFetching || list.hasNextPage)) {
    return (
      <>
        <SkeletonList rows={10} height={30} />
        <LookOn list={list} />
      </>
    );
  }
  if (rows.length === 0) {
    return (
      <p className={`${classes.said} t3`}>
        {params.changes?.length === 0
          ? "Select at least one of Added, Changed and Removed."
          : `No matching ${words.many}.`}
      </p>
    );
  }
  return (
    <DifferencesList
      label={`Changed ${words.many}`}
      items={items}
      rows={rows}
      chosen={chosen}
      resetKey={`${kind.kind} ${params.pattern} ${params.changes?.join() ?? ""} ${params.churn}`}
      onChoose={(key) => onChange({ kind: kind.kind, key })}
      {...(list.hasNextPage ? { onNearEnd: () => apiPagesQuery(list) } : {})}
      isLoading={list.isFetchingNextPage}
    />
  );
}

function apiPagesQuery(list: UseInfiniteQueryResult): void {
  if (!list.isFetching) void list.fetchNextPage();
}

/** The server paused before it found anything. This continues the search. */
function LookOn({ list }: { list: UseInfiniteQueryResult }) {
  const waits = list.hasNextPage && !list.isFetching;
  const { fetchNextPage } = list;
  useEffect(() => {
    if (waits) void fetchNextPage();
  }, [waits, fetchNextPage]);
  return null;
}

type HiddenProps = { kind: KindDifference; onChange: ChangeParams };

function Hidden({ kind, onChange }: HiddenProps) {
  const words = kindWords(kind.kind, kind.typeName);
  const count = differing(kind) + kind.churn;
  return (
    <div className={classes.said}>
      <p className="t2">
        {count === 0
          ? `All ${words.many} are identical.`
          : `${countOf(count, "change")} to ${words.many} hidden as churn.`}
      </p>
      {count > 0 && (
        <>
          <p className="t3 fs12">
            {isOftenChurn(kind.kind)
              ? "Sessions change constantly."
              : "These records were updated automatically by Consul, or rewritten unchanged."}
          </p>
          <Button size="xs" onClick={() => onChange({ churn: true, kind: kind.kind }, "push")}>
            Show churn
          </Button>
        </>
      )}
    </div>
  );
}

const changeWords = { added: "Added", changed: "Changed", removed: "Removed" } as const;

type ChangesProps = Pick<Props, "kind" | "params" | "onChange">;

function Changes({ kind, params, onChange }: ChangesProps) {
  const on = params.changes ?? listedChanges;
  function toggle(change: ListedChange) {
    const next = listedChanges.filter((one) => (one === change ? !on.includes(one) : on.includes(one)));
    onChange({ changes: next.length === listedChanges.length ? null : next, key: null });
  }
  return (
    <fieldset className={classes.changes} aria-label="Changes">
      {listedChanges.map((change) => (
        <button
          key={change}
          type="button"
          aria-pressed={on.includes(change)}
          className={on.includes(change) ? `${chip.chip} ${chip.on}` : chip.chip}
          onClick={() => toggle(change)}
        >
          <b>{changeWords[change]}</b>
          {differing(kind) > 0 && <span className="tn">{formatNumber(kind[change])}</span>}
        </button>
      ))}
    </fieldset>
  );
}
