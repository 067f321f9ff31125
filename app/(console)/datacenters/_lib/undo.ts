import type { ChangeDetails, TimelineRow } from "#core/monitoring/datacenters/contract.ts";
import type { DifferenceFocus } from "#core/restore/differences/contract.ts";
import { describeSnapshotOrigin } from "./snapshot-origin.ts";

type Side = { snapshotId: string; takenAt: string; isKept: boolean };
/** What *Review and undo…* compares. `after` is null if no snapshot includes the change. */
export type Undo = {
  before: Side;
  after: Side | null;
  focus: DifferenceFocus;
  note: string;
};

/** Lists a change, and preselects nothing: Consul doesn't record who wrote a key. */
export const toUndoFocus = (changedIn: string): DifferenceFocus => ({ view: "undo", changedIn });

function findSummaryUndo(change: NonNullable<ChangeDetails["change"]>): Undo {
  const { snapshotId, before, undoFrom, note } = change;
  return {
    before: undoFrom === null ? before : { ...undoFrom, isKept: true },
    after: change,
    focus: toUndoFocus(snapshotId),
    note: note === "" && undoFrom !== null ? describeSnapshotOrigin(undoFrom.origin) : note,
  };
}

/**
 * @param change the summary of the selected snapshot
 * @param row the selected loss
 * @param picked the snapshot of the rail's lower part
 * @returns null if the selection has nothing to undo
 */
export function findUndo(
  change: ChangeDetails["change"],
  row: TimelineRow | null,
  picked: { id: string; takenAt: string } | undefined,
): Undo | null {
  if (change !== null)
    return change.lineCount + change.background.count === 0 ? null : findSummaryUndo(change);
  if (row?.kind !== "removed" || picked === undefined) return null;
  const note = "The deleted records exist again, but an application may have written its defaults there.";
  return {
    before: { snapshotId: picked.id, takenAt: picked.takenAt, isKept: true },
    after: null,
    focus: {},
    note,
  };
}
