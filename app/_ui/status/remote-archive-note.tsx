"use client";

import { useQuery } from "@tanstack/react-query";
import type { ReactNode } from "react";
import { snapshotDetailQuery } from "#app/_client/shared-data/snapshot-queries.ts";
import { isRemoteOnly } from "#core/backup/snapshots/names.ts";
import { formatBytes } from "../text/format.ts";
import { Note } from "./note.tsx";

type Props = {
  snapshotId: string | null;
  /** Another action for the snapshot. */
  action?: ReactNode;
};

/** Says that an archive is stored only in its copies, and shows the progress or error of its download. */
export function RemoteArchiveNote({ snapshotId, action }: Props) {
  const { data } = useQuery({ ...snapshotDetailQuery(snapshotId ?? ""), enabled: snapshotId !== null });
  if (data === undefined || !isRemoteOnly(data)) return null;
  const { fetching, fetchFault } = data;
  if (fetching !== null)
    return (
      <Note tone="run" title={`Downloading the archive from ${fetching.from}.`} role="status">
        {formatBytes(fetching.bytesDone)} of {formatBytes(fetching.bytes)} downloaded.
      </Note>
    );
  if (fetchFault !== null)
    return (
      <Note tone="bad" title="Could not download the archive." action={action} role="alert">
        {fetchFault}
      </Note>
    );
  return (
    <Note title="The archive is stored only at its destinations." action={action}>
      Snapkeep downloads it when needed.
    </Note>
  );
}
