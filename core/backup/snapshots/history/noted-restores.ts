import { parseRestoreNote } from "#core/kernel/restore-note.ts";
import { toScopeKey } from "#core/kernel/scope.ts";
import type { SnapshotRow } from "../contract.ts";
import type { SnapshotStore } from "../store.ts";

/** @returns a function that adds `noteRestoredTo` to each of these rows. */
export async function readNotedRestores(
  store: Pick<SnapshotStore, "restoresAmong">,
  rows: readonly Pick<SnapshotRow, "note">[],
) {
  const ids = rows.flatMap(({ note }) => parseRestoreNote(note)?.id ?? []);
  const restores = ids.length === 0 ? [] : await store.restoresAmong(ids);
  return <Row extends SnapshotRow>(row: Row): Row => {
    const restore = restores.find(({ id }) => id === parseRestoreNote(row.note)?.id);
    // Users can write any note, and their roles may not cover another datacenter.
    return restore?.snapshotTakenAt && toScopeKey(restore) === toScopeKey(row)
      ? { ...row, noteRestoredTo: restore.snapshotTakenAt.toISOString() }
      : row;
  };
}
