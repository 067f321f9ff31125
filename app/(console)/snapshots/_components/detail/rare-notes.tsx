"use client";

import { RemoteArchiveNote } from "#app/_ui/status/remote-archive-note.tsx";
import type { SnapshotDetail } from "#core/backup/snapshots/contract.ts";
import { isRemoteOnly } from "#core/backup/snapshots/names.ts";
import { NearLimit } from "../near-limit.tsx";
import { FetchButton } from "./fetch-button.tsx";
import { RemovalNote } from "./removal-note.tsx";

/** Notes that few snapshots have. Loaded on demand. */
export function RareNotes({ row }: { row: SnapshotDetail }) {
  return (
    <>
      {isRemoteOnly(row) && <RemoteArchiveNote snapshotId={row.id} action={<FetchButton row={row} />} />}
      <RemovalNote row={row} />
      <NearLimit row={row} />
    </>
  );
}
