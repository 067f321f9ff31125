"use client";

import { parseRestoreNote } from "#core/kernel/text/restore-note.ts";
import { Link } from "../controls/link.tsx";
import { useTimeFormatters } from "./time.tsx";
import type { Times } from "./times.ts";

type Noted = { note: string; noteRestoredTo?: string };

/** A note as users read it: `before the restore to 02:38 CET` for `before restore r-2m9x`. */
export function formatSnapshotNote({ note, noteRestoredTo }: Noted, times: Times): string {
  const restore = parseRestoreNote(note);
  if (restore === null) return note;
  return `${restore.when} ${noteRestoredTo === undefined ? "a restore" : `the restore to ${times.short(noteRestoredTo)}`}`;
}

/** The same, with a link to the restore. */
export function SnapshotNote({ row }: { row: Noted }) {
  const text = formatSnapshotNote(row, useTimeFormatters());
  const restore = parseRestoreNote(row.note);
  if (restore === null) return text;
  return (
    <Link className="link" href={`/restores/${restore.id}`}>
      {text}
    </Link>
  );
}
