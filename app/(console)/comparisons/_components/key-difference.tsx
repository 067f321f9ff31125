"use client";

import { useQuery } from "@tanstack/react-query";
import { unwrapped } from "#app/_client/action-result.ts";
import { Panel } from "#app/_ui/layout/panel.tsx";
import { ErrorNote } from "#app/_ui/status/error-panel.tsx";
import { SkeletonList } from "#app/_ui/status/skeleton-rows.tsx";
import type { TextDiffView } from "#app/_ui/values/text-diff.tsx";
import { TextDiffSwitch } from "#app/_ui/values/text-diff-switch.tsx";
import { isSameValue, redactionRule } from "#app/_ui/values/value-pair.ts";
import { ValueView } from "#app/_ui/values/value-view.tsx";
import type { Comparison, DifferenceRow, ValueDifference } from "#core/inspect/comparisons/contract.ts";
import type { KeyValue } from "#core/inspect/contents/contract.ts";
import { changeOf, entryNotes, formOf } from "../_lib/value-words.ts";
import { revealDifference } from "../actions.ts";
import { valueQuery } from "../queries.ts";
import { CardHead, MetaLine, ofRow } from "./card-head.tsx";
import classes from "./reader.module.css";
import { RestoreDifference } from "./restore-difference.tsx";

type Props = {
  comparison: Comparison;
  keyId: string;
  row: DifferenceRow | null;
  view: TextDiffView;
  onView?: (view: TextDiffView) => void;
};

/** A key in both snapshots. */
export function KeyDifference({ comparison, keyId, row, view, onView }: Props) {
  const read = useQuery(valueQuery(comparison.id, keyId));
  const { data } = read;
  if (data === undefined) {
    return (
      <Panel>
        <CardHead change={row?.change ?? null} label={row?.label ?? null} closed={row?.closed ?? null} />
        {row !== null && <MetaLine {...ofRow(row)} />}
        {read.isError ? (
          <div className={classes.said}>
            <ErrorNote title="Could not load the values." error={read.error} />
          </div>
        ) : (
          <SkeletonList rows={3} height={28} />
        )}
      </Panel>
    );
  }
  const entry = (data.after ?? data.before)?.entry ?? null;
  const rule = redactionRule(data);
  // A key on only one side has nothing to compare.
  const canSplit =
    data.before !== null && data.after !== null && !isSameValue(data) && !formOf(data).includes("binary");
  return (
    <Panel>
      <CardHead
        change={row?.change ?? changeOf(data)}
        label={entry?.text ?? row?.label ?? null}
        closed={rule}
      >
        {onView !== undefined && canSplit && <TextDiffSwitch view={view} onChange={onView} />}
        <RestoreDifference comparison={comparison} row={row} />
      </CardHead>
      <MetaLine before={measureOf(data.before)} after={measureOf(data.after)} form={formOf(data)} />
      <Notes data={data} />
      <ValueView
        name={entry?.text ?? "the key"}
        values={data}
        layout={view}
        headings={["A", "B"]}
        absent={["Doesn't exist", "Doesn't exist"]}
        scopes={[comparison.a, comparison.b]}
        onReveal={(reason) => unwrapped(revealDifference({ id: comparison.id, keyId, reason }))}
      />
    </Panel>
  );
}

function measureOf(side: KeyValue | null) {
  return side === null ? null : { bytes: side.entry.valueBytes, modifyIndex: side.entry.modifyIndex };
}

/** The changes of locks and sessions. */
function Notes({ data }: { data: ValueDifference }) {
  const notes = entryNotes(data.before?.entry ?? null, data.after?.entry ?? null);
  if (notes.length === 0) return null;
  return (
    <ul className={classes.notes}>
      {notes.map((note) => (
        <li key={note}>{note}</li>
      ))}
    </ul>
  );
}
