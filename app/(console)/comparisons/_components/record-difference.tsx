"use client";

import { useQuery } from "@tanstack/react-query";
import { ErrorNote } from "#app/_ui/status/error-panel.tsx";
import { SkeletonList } from "#app/_ui/status/skeleton-rows.tsx";
import { FieldChanges } from "#app/_ui/values/field-changes.tsx";
import type { Kind } from "../_lib/kinds.ts";
import type { Change } from "../_lib/rows.ts";
import { recordQuery } from "../queries.ts";
import classes from "./reader.module.css";

type Props = { comparisonId: string; kind: Kind; identity: string; change: Change | null };

/** Loads the different fields of a record. */
export function RecordDifferenceBody({ comparisonId, kind, identity, change }: Props) {
  const read = useQuery(recordQuery(comparisonId, kind, identity));
  if (read.isError && read.data === undefined) {
    return (
      <div className={classes.said}>
        <ErrorNote title="Could not load the fields." error={read.error} />
      </div>
    );
  }
  if (read.data === undefined) return <SkeletonList rows={4} height={28} />;
  return <FieldChanges fields={read.data.fields} isRewritten={change === "touched"} />;
}
