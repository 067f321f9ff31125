"use client";

import { Button, TextInput } from "@mantine/core";
import { type FormEvent, useState } from "react";
import { useConflictCheck } from "#app/_client/forms/use-conflict-check.ts";
import { fetchFreshBeforeSave } from "#app/_client/requests/fetch-saved.ts";
import { useActionAndRefresh } from "#app/_client/server-actions/use-action.ts";
import { snapshotDetailQuery } from "#app/_client/shared-data/snapshot-queries.ts";
import { ErrorNote } from "#app/_ui/status/error-panel.tsx";
import type { SnapshotDetail } from "#core/backup/snapshots/contract.ts";
import { noteCharsMax } from "#core/backup/snapshots/names.ts";
import { noteSnapshot } from "../../actions.ts";

export function NoteForm({ row, onClose }: { row: SnapshotDetail; onClose: () => void }) {
  const [note, setNote] = useState(row.note);
  const { mergeAndThrowOnConflict } = useConflictCheck(row, {
    fetchCurrent: ({ id }) => fetchFreshBeforeSave(snapshotDetailQuery(id)),
    toFormValues: (saved) => ({ note: saved.note }),
    typed: { note },
    onMerged: (merged) => setNote(merged.note),
  });
  const save = useActionAndRefresh(
    () => noteSnapshot({ id: row.id, note }),
    onClose,
    mergeAndThrowOnConflict,
  );
  function submit(event: FormEvent) {
    event.preventDefault();
    save.mutate();
  }
  return (
    <form onSubmit={submit} className="row">
      <TextInput
        aria-label="Note"
        size="xs"
        value={note}
        maxLength={noteCharsMax}
        autoFocus
        onChange={(event) => setNote(event.currentTarget.value)}
        onKeyDown={(event) => event.key === "Escape" && onClose()}
      />
      <Button type="submit" size="xs" variant="primary" loading={save.isPending}>
        Save note
      </Button>
      <Button size="xs" variant="ghost" onClick={onClose}>
        Cancel
      </Button>
      <ErrorNote title="Could not save the note." error={save.error} />
    </form>
  );
}
