"use client";

import { LazyControl } from "#app/_ui/layout/lazy.tsx";
import {
  isRestorable,
  keyChoice,
  PartialRestoreButton,
  recordChoice,
} from "#app/(console)/recoveries/index.ts";
import type { Comparison, DifferenceRow } from "#core/inspect/comparisons/contract.ts";

/**
 * Only what snapshot A contains can be restored. The live cluster isn't a snapshot, and added records have no previous
 * version.
 */
function choiceOf({ kind, label, name, change }: DifferenceRow) {
  if (change !== "removed" && change !== "changed") return null;
  if (name !== null) return keyChoice(name);
  return isRestorable(kind, label) ? { chosen: recordChoice(kind, label, label) } : null;
}

export function RestoreDifference({
  comparison,
  row,
}: {
  comparison: Comparison;
  row: DifferenceRow | null;
}) {
  const choice = row === null ? null : choiceOf(row);
  const from = comparison.a.snapshotId;
  if (row === null || choice === null || from === null) return null;
  return (
    <LazyControl>
      <PartialRestoreButton id={from} choice={choice} label={row.label} />
    </LazyControl>
  );
}
