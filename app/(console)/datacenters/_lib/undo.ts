import type { ChangeDetails, TimelineRow } from "#core/monitoring/datacenters/contract.ts";
import type { DifferenceFocus } from "#core/restore/differences/contract.ts";
import { describeSnapshotOrigin } from "./snapshot-origin.ts";

type Side = { snapshotId: string; takenAt: string; isKept: boolean };
/** What *Review and undo…* compares and preselects. `after` is null if no snapshot includes the change. */
export type Undo = {
  before: Side;
  after: Side | null;
  focus: DifferenceFocus;
  note: string;
  /** The change may have repaired a loss, so the page doesn't suggest undoing it. */
  mayBeRepair?: boolean;
};

function findSummaryUndo(change: NonNullable<ChangeDetails["change"]>): Undo {
  const { snapshotId, before, isKept, within, note, mayBeRepair } = change;
  return {
    before,
    after: change,
    focus: isKept ? { changedIn: snapshotId, within } : {},
    note: note === "" && before.origin !== null ? describeSnapshotOrigin(before.origin) : note,
    mayBeRepair,
  };
}

/**
 * @param change the summary of the selected snapshot
 * @param row the selected step of a folder's history, or a loss
 * @param picked the snapshot of the rail's lower part
 * @returns null if the selection has nothing to undo
 */
export function findUndo(
  change: ChangeDetails["change"],
  row: TimelineRow | null,
  searched: string,
  picked: { id: string; takenAt: string } | undefined,
): Undo | null {
  if (change !== null) return change.lineCount === 0 ? null : findSummaryUndo(change);
  if (row?.change?.before != null) {
    const { snapshotId, before } = row.change;
    const note = row.undoWarning ?? "";
    // A search for `s` covers the folders of several teams.
    const focus = searched.includes("/") && note === "" ? { ...row.focus } : { changedIn: snapshotId };
    return {
      before: { ...before, isKept: true },
      after: { snapshotId, takenAt: row.at, isKept: true },
      focus,
      note,
      mayBeRepair: row.kind === "added" || note !== "",
    };
  }
  if (row?.kind !== "removed" || picked === undefined) return null;
  const note = "The deleted records exist again, but an application may have written its defaults there.";
  return {
    before: { snapshotId: picked.id, takenAt: picked.takenAt, isKept: true },
    after: null,
    focus: {},
    note,
  };
}
