"use client";

import { Button } from "@mantine/core";
import { IconArrowBackUp } from "@tabler/icons-react";
import { useMutation, useQueryClient } from "@tanstack/react-query";
import { LazyControl } from "#app/_ui/layout/lazy.tsx";
import { ErrorNote } from "#app/_ui/status/error-panel.tsx";
import {
  chooseAll,
  isRestorable,
  keyChoice,
  missingRecords,
  PartialRestoreButton,
  recordChoice,
  selectionsMax,
} from "#app/(console)/recoveries/index.ts";
import type { Comparison, DifferenceRow, KindDifference } from "#core/inspect/comparisons/contract.ts";
import { isAclKind } from "#core/restore/partial/names.ts";
import { removedQuery } from "../queries.ts";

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

/** The button "Restore the 3 removed". */
export function RestoreRemoved({ comparison, kind }: { comparison: Comparison; kind: KindDifference }) {
  const client = useQueryClient();
  const from = comparison.a.snapshotId;
  const choose = useMutation({
    mutationFn: () => client.fetchQuery(removedQuery(comparison.id, kind.kind)),
    onSuccess: ({ rows }) => {
      const choices = rows
        .map(choiceOf)
        .flatMap((one) => (one !== null && "chosen" in one ? [one.chosen] : []));
      if (from !== null) chooseAll(from, choices);
    },
  });
  const records = isRestorable(kind.kind, "") ? kind.kind : null;
  const isMany = kind.removed > selectionsMax;
  if (from === null || kind.removed === 0) return null;
  if (records === null && (kind.kind !== "kv" || isMany)) return null;
  // One click must not select management tokens, which only come back individually.
  const whole = records !== null && (isMany || isAclKind(records)) ? missingRecords(records) : null;
  return (
    <>
      <Button
        size="xs"
        leftSection={<IconArrowBackUp size={14} aria-hidden />}
        loading={choose.isPending}
        onClick={() => (whole === null ? choose.mutate() : chooseAll(from, [whole]))}
      >
        {whole === null ? `Restore the ${kind.removed} removed` : "Restore the missing ones…"}
      </Button>
      {choose.isError && <ErrorNote title="Could not list them." error={choose.error} />}
    </>
  );
}
