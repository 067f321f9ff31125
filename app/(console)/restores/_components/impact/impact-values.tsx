"use client";

import { useQuery } from "@tanstack/react-query";
import { awaitActionData } from "#app/_client/server-actions/action-result.ts";
import { ValueView } from "#app/_ui/values/value-view.tsx";
import { ValuesPlaceholder } from "#app/_ui/values/values-placeholder.tsx";
import type { Scope } from "#core/kernel/operations/scope.ts";
import { revealImpactValue } from "../../actions.ts";
import { impactValueQuery } from "../../queries.ts";
import classes from "./impact.module.css";

type Props = { comparisonId: string; keyId: string; label: string; scopes: readonly Scope[] };

/** A key as the preflight found it in Consul, and as the snapshot has it. */
export function ImpactValues({ comparisonId, keyId, label, scopes }: Props) {
  const query = useQuery(impactValueQuery(comparisonId, keyId));
  const values = query.data;
  if (query.error !== null || values === undefined) return <ValuesPlaceholder query={query} />;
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
