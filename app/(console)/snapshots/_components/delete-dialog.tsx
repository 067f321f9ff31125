"use client";

import { ApiError } from "#app/_client/requests/api.ts";
import { awaitActionData } from "#app/_client/server-actions/action-result.ts";
import { useActionAndRefresh } from "#app/_client/server-actions/use-action.ts";
import { isArchiveExpected } from "#app/_client/shared-data/snapshot-state.ts";
import { Link } from "#app/_ui/controls/link.tsx";
import { ActionDialog } from "#app/_ui/dialogs/action-dialog.tsx";
import { Note } from "#app/_ui/status/note.tsx";
import { StateText } from "#app/_ui/status/state-text.tsx";
import { toSnapshotStateName } from "#app/_ui/status/states.ts";
import { formatBytes } from "#app/_ui/text/format.ts";
import { formatExactSnapshotName } from "#app/_ui/text/snapshot-name.ts";
import { formatSnapshotNote } from "#app/_ui/text/snapshot-note.tsx";
import { useTimeFormatters } from "#app/_ui/text/time.tsx";
import type { Times } from "#app/_ui/text/times.ts";
import type { SnapshotRow } from "#core/backup/snapshots/contract.ts";
import { formatAndList, formatCountWithNoun } from "#core/kernel/text/format-text.ts";
import { sumSelectionBytes } from "../_lib/selection-text.ts";
import { type SnapshotCopiesState, useSnapshotCopies } from "../_lib/use-copies.ts";
import { useNeededSnapshots } from "../_lib/use-needed-snapshots.ts";
import { deleteSnapshot } from "../actions.ts";
import classes from "./delete-dialog.module.css";
import { NeededSnapshotNotes } from "./needed-snapshot-notes.tsx";

type Row = Pick<
  SnapshotRow,
  | "id"
  | "state"
  | "failureCode"
  | "clusterName"
  | "datacenter"
  | "takenAt"
  | "archiveBytes"
  | "pinned"
  | "note"
>;
type Props = { rows: readonly Row[]; onClose: () => void; onDeleted: () => void };

/** Lists the snapshots to delete and says which are still needed, and what stays. */
export function DeleteDialog({ rows, onClose, onDeleted }: Props) {
  const times = useTimeFormatters();
  const unpinned = rows.filter((row) => !row.pinned);
  const staying = rows.length - unpinned.length;
  const needs = useNeededSnapshots(unpinned.map(({ id }) => id));
  const rowsToDelete = unpinned.filter(
    ({ id }) => !needs.rows.some((need) => need.snapshotId === id && need.blocksDeletion),
  );
  const names = new Map(rows.map((row) => [row.id, formatExactSnapshotName(row, times)]));
  const copies = useSnapshotCopies(rowsToDelete.map(({ id }) => id));
  const isFinal = copies.isComplete && copies.rows.length === 0;
  const remove = useActionAndRefresh(async () => {
    await deleteEach(rowsToDelete, times);
    return { ok: true, data: null };
  }, onDeleted);
  const sentence = `Delete ${describeSnapshots(rowsToDelete, times)}`;
  return (
    <ActionDialog
      opened
      danger
      onClose={onClose}
      title={sentence}
      act={remove}
      verb={sentence}
      failed="Could not delete all snapshots."
      onAct={remove.mutate}
      blocked={
        rowsToDelete.length === 0
          ? `${unpinned.length === 0 ? "Pinned snapshots" : "Snapshots of a critical loss"} can't be deleted`
          : copies.isLoading || needs.isLoading
            ? "Checking for copies and losses…"
            : null
      }
    >
      <NeededSnapshotNotes needs={needs} formatSnapshotName={(id) => names.get(id) ?? id} />
      {rowsToDelete.length > 0 && (
        <p>
          {describeDeletedArchives(rowsToDelete, isFinal)} Audit log entries are kept.
          {isFinal && " This can't be undone."}
        </p>
      )}
      <CopiesNote copies={copies} />
      <ul className={`lines ${classes.list}`} aria-label="Snapshots to delete">
        {rows.map((row) => (
          <Item
            key={row.id}
            row={row}
            stays={!rowsToDelete.includes(row)}
            copyCount={copies.rows.filter(({ snapshotId }) => snapshotId === row.id).length}
          />
        ))}
      </ul>
      {staying > 0 && (
        <Note
          tone="warn"
          title={
            staying === 1
              ? "One snapshot is pinned and will be kept."
              : `${staying} snapshots are pinned and will be kept.`
          }
        >
          {staying === 1 ? "Unpin it to delete it." : "Unpin them to delete them."}
        </Note>
      )}
    </ActionDialog>
  );
}

/** A snapshot that is already gone counts as deleted, and one that is in use doesn't keep the others. */
async function deleteEach(rows: readonly Row[], times: Times): Promise<void> {
  let firstRefusal: ApiError | null = null;
  for (const row of rows) {
    try {
      await awaitActionData(deleteSnapshot({ id: row.id }));
    } catch (error) {
      if (!(error instanceof ApiError) || !["not_found", "conflict"].includes(error.code)) throw error;
      const message = `${formatExactSnapshotName(row, times)}: ${error.message}`;
      if (error.code === "conflict") firstRefusal ??= new ApiError({ ...error, message });
    }
  }
  if (firstRefusal !== null) throw firstRefusal;
}

function CopiesNote({ copies: { rows, isLoading, isComplete } }: { copies: SnapshotCopiesState }) {
  if (isLoading) return null;
  if (!isComplete)
    return (
      <Note tone="warn" title="Could not check for copies.">
        If a destination has a copy, it stays there with all its secrets.
      </Note>
    );
  if (rows.length === 0) return null;
  const destinations = formatAndList([...new Set(rows.map(({ destinationName }) => destinationName))]);
  return (
    <Note
      tone="warn"
      title={`${formatCountWithNoun(rows.length, "copy stays", "copies stay")} in ${destinations}.`}
    >
      A copy has all secrets of its snapshot, and stays until the destination's retention deletes it.
      {rows.some(({ state }) => state === "good") && " Until then, it can bring the snapshot back."}
    </Note>
  );
}

function Item({ row, stays, copyCount }: { row: Row; stays: boolean; copyCount: number }) {
  const times = useTimeFormatters();
  const size = row.archiveBytes === null ? "no archive" : formatBytes(row.archiveBytes);
  return (
    <li data-stays={stays || undefined}>
      <StateText state={toSnapshotStateName(row)} />
      <span className="grow">
        <span className="med">{formatExactSnapshotName(row, times)}</span>
        {row.note !== "" && <span className="t3"> {formatSnapshotNote(row, times)}</span>}
      </span>
      {copyCount > 0 && (
        <Link className="link fs12 nowrap" href={`/destinations/copies?snapshot=${row.id}`}>
          {formatCountWithNoun(copyCount, "copy", "copies")}
        </Link>
      )}
      <span className="t3 fs12 tn nowrap">{stays ? `${row.pinned ? "pinned" : "needed"}, kept` : size}</span>
    </li>
  );
}

/** `dc1 00:02:11`, or the count unless it is exactly one. */
function describeSnapshots(rowsToDelete: readonly Row[], times: Times): string {
  const [only] = rowsToDelete;
  return only && rowsToDelete.length === 1
    ? formatExactSnapshotName(only, times)
    : formatCountWithNoun(rowsToDelete.length, "snapshot");
}

function describeDeletedArchives(rowsToDelete: readonly Row[], isFinal: boolean): string {
  const rowsWithArchive = rowsToDelete.filter(isArchiveExpected);
  if (rowsWithArchive.length === 0) return "There is no archive. Only the record of the attempt is deleted.";
  return `${formatCountWithNoun(rowsWithArchive.length, "archive")} (${formatBytes(sumSelectionBytes(rowsWithArchive))}) will be ${isFinal ? "permanently deleted" : "deleted from Snapkeep"}.`;
}
