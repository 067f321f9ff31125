"use client";

import { useQuery } from "@tanstack/react-query";
import { useState } from "react";
import { unwrapped } from "#app/_client/action-result.ts";
import { useCanAll } from "#app/_client/use-can-all.ts";
import { ErrorNote } from "#app/_ui/status/error-panel.tsx";
import { SkeletonList } from "#app/_ui/status/skeleton-rows.tsx";
import type { ValuePair } from "#app/_ui/values/value-pair.ts";
import { ValueView } from "#app/_ui/values/value-view.tsx";
import type { Comparison } from "#core/inspect/comparisons/contract.ts";
import { revealDifference } from "../../actions.ts";
import { valueQuery } from "../../queries.ts";
import css from "./restore.module.css";

type Props = { comparison: Comparison; keyId: string; label: string };

/** Opens a key's values inside the list, so that the selection stays. */
export function ItemValues(props: Props) {
  const [isOpen, setOpen] = useState(false);
  if (!useCanAll("snapshot.values", [props.comparison.a, props.comparison.b]).allowed) return null;
  return (
    <>
      <button
        type="button"
        className={`${css.count} ${css.link}`}
        aria-label={`Values of ${props.label}`}
        aria-expanded={isOpen}
        onClick={() => setOpen(!isOpen)}
      >
        Values
      </button>
      {isOpen && (
        <div className={css.values}>
          <Values {...props} />
        </div>
      )}
    </>
  );
}

/** A restore goes from B back to A, and its plan shows the values in that order. */
const toRestoreOrder = ({ before, after }: ValuePair): ValuePair => ({ before: after, after: before });

function Values({ comparison: { id, a, b }, keyId, label }: Props) {
  const { data, error } = useQuery(valueQuery(id, keyId));
  if (error !== null) return <ErrorNote title="Could not load the values." error={error} />;
  if (data === undefined) return <SkeletonList rows={2} height={28} />;
  return (
    <ValueView
      name={label}
      values={toRestoreOrder(data)}
      layout="unified"
      headings={b.snapshotId === null ? ["In Consul", "In the snapshot"] : ["In B", "In A"]}
      absent={["Doesn't exist", "Doesn't exist"]}
      scopes={[a, b]}
      onReveal={async (reason) => toRestoreOrder(await unwrapped(revealDifference({ id, keyId, reason })))}
    />
  );
}
