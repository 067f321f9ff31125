"use client";

import { useQuery } from "@tanstack/react-query";
import { awaitActionData } from "#app/_client/server-actions/action-result.ts";
import { ErrorNote } from "#app/_ui/status/error-panel.tsx";
import { SkeletonList } from "#app/_ui/status/skeleton-rows.tsx";
import type { TextDiffView } from "#app/_ui/values/text-diff.tsx";
import { ValueView } from "#app/_ui/values/value-view.tsx";
import type { Comparison, ValueDifference } from "#core/inspect/comparisons/contract.ts";
import { describeLockChanges, type ValueColumnHeadings } from "../../_lib/value-text.ts";
import { revealDifference } from "../../actions.ts";
import { valueDifferenceQuery } from "../../queries.ts";
import css from "./panel.module.css";

type Props = {
  comparison: Comparison;
  keyId: string;
  name: string;
  columns: ValueColumnHeadings;
  view: TextDiffView;
};

/** Reads a key on both sides, which the audit log records. */
export function KeyDifferencePane({ comparison: { id, a, b }, keyId, name, columns, view }: Props) {
  const { data, error } = useQuery(valueDifferenceQuery(id, keyId));
  if (data === undefined) {
    if (error === null) return <SkeletonList rows={3} height={28} />;
    return (
      <div className={css.message}>
        <ErrorNote title="Could not load the values." error={error} />
      </div>
    );
  }
  const orderSides = (values: ValueDifference): ValueDifference =>
    columns.isSwapped ? { ...values, before: values.after, after: values.before } : values;
  const values = orderSides(data);
  const notes = describeLockChanges(
    values.before?.entry ?? null,
    values.after?.entry ?? null,
    columns.phrases,
  );
  return (
    <>
      {notes.length > 0 && <p className={css.caption}>{notes.join(" ")}</p>}
      <ValueView
        name={name}
        values={values}
        layout={view}
        headings={columns.headings}
        absent={["Doesn't exist", "Doesn't exist"]}
        scopes={[a, b]}
        onReveal={async (reason) =>
          orderSides(await awaitActionData(revealDifference({ id, keyId, reason })))
        }
      />
    </>
  );
}
