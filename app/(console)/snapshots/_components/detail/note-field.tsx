"use client";

import { IconPencil } from "@tabler/icons-react";
import { lazy, Suspense, useState } from "react";
import { GuardedButton } from "#app/_ui/controls/guarded-button.tsx";
import { SnapshotNote } from "#app/_ui/text/snapshot-note.tsx";
import type { SnapshotDetail } from "#core/backup/snapshots/contract.ts";

const NoteForm = lazy(() => import("./note-form.tsx").then((module) => ({ default: module.NoteForm })));

/** Can be edited later, because the purpose of a snapshot is often not known at first. */
export function NoteField({ row }: { row: SnapshotDetail }) {
  const [isOpen, setOpen] = useState(false);
  if (isOpen)
    return (
      <Suspense>
        <NoteForm row={row} onClose={() => setOpen(false)} />
      </Suspense>
    );
  return (
    <>
      {row.note !== "" && (
        <span className="t2">
          <SnapshotNote row={row} />
        </span>
      )}
      <GuardedButton
        permission="snapshot.pin"
        scopes={[row]}
        size="xs"
        variant="ghost"
        leftSection={<IconPencil size={14} aria-hidden />}
        onClick={() => setOpen(true)}
      >
        {row.note === "" ? "Add note" : "Edit note"}
      </GuardedButton>
    </>
  );
}
