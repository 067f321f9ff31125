"use client";

import { Button } from "@mantine/core";
import { IconDownload, IconGitCompare, IconPinned, IconTrash } from "@tabler/icons-react";
import { isArchiveExpected, isSnapshotInProgress } from "#app/_client/shared-data/snapshot-state.ts";
import { GuardedButton } from "#app/_ui/controls/guarded-button.tsx";
import { formatNumber } from "#app/_ui/text/format.ts";
import { useTimeFormatters } from "#app/_ui/text/time.tsx";
import { buildSnapshotComparisonHref, explainNotComparable } from "../../_lib/compare-link.ts";
import { describeSelectedSnapshots } from "../../_lib/selection-text.ts";
import classes from "./bulk-bar.module.css";
import type { SnapshotRowHandlers } from "./row-actions.tsx";
import type { SnapshotRowSelection } from "./use-selection.ts";

/** Shows the number of selected rows and the actions for them, without moving the list. */
export function BulkBar({ selection, acts }: { selection: SnapshotRowSelection; acts: SnapshotRowHandlers }) {
  const times = useTimeFormatters();
  const { rows } = selection;
  const [only] = rows;
  if (only === undefined) return null;
  const allPinned = rows.every(({ pinned }) => pinned);
  const noArchive = rows.every(isArchiveExpected) ? null : "One of the selected snapshots has no archive";
  return (
    <div className={classes.bar} role="toolbar" aria-label="Selected snapshots">
      <b className="med nowrap" role="status">
        {formatNumber(rows.length)} selected
      </b>
      <span className="t2 trunc">{describeSelectedSnapshots(rows, times)}</span>
      <span className="grow" />
      <GuardedButton
        permission="snapshot.read"
        scopes={rows}
        reason={explainNotComparable(rows)}
        size="xs"
        leftSection={<IconGitCompare size={14} aria-hidden />}
        href={buildSnapshotComparisonHref(rows)}
      >
        Compare
      </GuardedButton>
      <GuardedButton
        permission="snapshot.download"
        scopes={rows}
        reason={noArchive}
        size="xs"
        leftSection={<IconDownload size={14} aria-hidden />}
        onClick={() => {
          for (const row of rows) acts.download(row);
        }}
      >
        Download
      </GuardedButton>
      <GuardedButton
        permission="snapshot.pin"
        scopes={rows}
        reason={noArchive}
        size="xs"
        leftSection={<IconPinned size={14} aria-hidden />}
        onClick={() => {
          for (const row of rows) acts.pin(row, !allPinned);
        }}
      >
        {allPinned ? "Unpin" : "Pin"}
      </GuardedButton>
      <GuardedButton
        permission="snapshot.delete"
        scopes={rows}
        reason={rows.some(isSnapshotInProgress) ? "One of the selected snapshots is still in progress" : null}
        size="xs"
        variant="danger-outline"
        leftSection={<IconTrash size={14} aria-hidden />}
        onClick={() => acts.remove(rows)}
      >
        Delete…
      </GuardedButton>
      <Button size="xs" variant="ghost" onClick={selection.clear}>
        Clear selection
      </Button>
    </div>
  );
}
