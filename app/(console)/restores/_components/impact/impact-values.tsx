"use client";

import { Button } from "@mantine/core";
import { useQuery } from "@tanstack/react-query";
import { awaitActionData } from "#app/_client/server-actions/action-result.ts";
import { ErrorNote } from "#app/_ui/status/error-panel.tsx";
import { SkeletonList } from "#app/_ui/status/skeleton-rows.tsx";
import { ValueView } from "#app/_ui/values/value-view.tsx";
import type { Scope } from "#core/kernel/operations/scope.ts";
import { revealImpactValue } from "../../actions.ts";
import { impactValueQuery } from "../../queries.ts";
import classes from "./impact.module.css";

type Props = { comparisonId: string; keyId: string; label: string; scopes: readonly Scope[] };

/** A key as the preflight found it in Consul, and as the snapshot has it. */
export function ImpactValues({ comparisonId, keyId, label, scopes }: Props) {
  const { data: values, error, refetch } = useQuery(impactValueQuery(comparisonId, keyId));
  if (error !== null) {
    return (
      <ErrorNote title="Could not load the values." error={error}>
        <Button size="xs" onClick={() => void refetch()}>
          Try again
        </Button>
      </ErrorNote>
    );
  }
  if (values === undefined) return <SkeletonList rows={2} />;
  return (
    <div className={classes.values}>
      <ValueView
        name={label}
        values={values}
        layout="split"
        headings={["Before the restore", "After the restore"]}
        scopes={scopes}
        onReveal={(reason) => awaitActionData(revealImpactValue({ id: comparisonId, keyId, reason }))}
      />
    </div>
  );
}
