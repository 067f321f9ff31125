"use client";

import { useQuery } from "@tanstack/react-query";
import { awaitActionData } from "#app/_client/server-actions/action-result.ts";
import { Note } from "#app/_ui/status/note.tsx";
import { FieldChanges } from "#app/_ui/values/field-changes.tsx";
import { ValueView } from "#app/_ui/values/value-view.tsx";
import { ValuesPlaceholder } from "#app/_ui/values/values-placeholder.tsx";
import type { LiveItem, PartialRestore, PartialRestoreItem } from "#core/restore/partial/contract.ts";
import { chooseValueHeadings } from "../_lib/value-headings.ts";
import { revealPlannedValue } from "../actions.ts";
import { itemValuesQuery } from "../queries.ts";
import classes from "./partial-restores.module.css";

/** The values that the plan has stored for an item, and whether Consul still has the first one. */
export function PlanItemValueView({ plan, item }: { plan: PartialRestore; item: PartialRestoreItem }) {
  const query = useQuery(itemValuesQuery(plan.id, item.key));
  const values = query.data;
  if (query.error !== null || values === undefined) return <ValuesPlaceholder query={query} />;
  const { live, fields } = values;
  const headings = chooseValueHeadings(item.result, live?.state ?? null);
  return (
    <>
      {live !== null && <LiveNote live={live} noun={item.kind === "kv" ? "key" : "record"} />}
      <div className={classes.values}>
        {fields === null ? (
          <ValueView
            name={item.label}
            values={values}
            layout="split"
            headings={headings}
            scopes={[plan]}
            onReveal={(reason) =>
              awaitActionData(revealPlannedValue({ id: plan.id, item: item.key, reason }))
            }
          />
        ) : (
          <>
            <p className={classes.sides}>{headings.join(" → ")}</p>
            <FieldChanges fields={fields} />
          </>
        )}
      </div>
    </>
  );
}

function LiveNote({ live: { state, text }, noun }: { live: LiveItem; noun: string }) {
  switch (state) {
    case "unchanged":
      return null;
    case "changed":
      return (
        <Note tone="warn" role="status" title={`Snapkeep will skip this ${noun}.`}>
          It has changed in Consul since the plan was created. To restore it anyway, create a new plan.
        </Note>
      );
    case "matched":
      return (
        <Note role="status" title={`Snapkeep will skip this ${noun}.`}>
          The planned change has already been made in Consul.
        </Note>
      );
    case "unknown":
      return (
        <Note tone="warn" role="status" title={`Snapkeep can't tell whether this ${noun} has changed.`}>
          {text}
        </Note>
      );
    default:
      return state satisfies never;
  }
}
