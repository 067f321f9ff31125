"use client";

import { Button } from "@mantine/core";
import { useQuery } from "@tanstack/react-query";
import { useActionAndRefresh } from "#app/_client/server-actions/use-action.ts";
import { datacentersQuery } from "#app/_client/shared-data/cluster-queries.ts";
import { formatDatacenterLabel } from "#app/_client/shared-data/datacenter-label.ts";
import { GuardedButton } from "#app/_ui/controls/guarded-button.tsx";
import { Link } from "#app/_ui/controls/link.tsx";
import { Note } from "#app/_ui/status/note.tsx";
import { RemoteArchiveNote } from "#app/_ui/status/remote-archive-note.tsx";
import { Time } from "#app/_ui/text/time.tsx";
import type { SnapshotDetail } from "#core/backup/snapshots/contract.ts";
import { isRemoteOnly } from "#core/backup/snapshots/names.ts";
import { isSameScope } from "#core/kernel/operations/scope.ts";
import { buildDatacenterHref } from "#core/platform/clusters/names.ts";
import { fetchArchive } from "../../actions.ts";
import { NearTimeLimitNote } from "../near-time-limit-note.tsx";

/** Notes that few snapshots have. */
export function RareNotes({ row }: { row: SnapshotDetail }) {
  return (
    <>
      {isRemoteOnly(row) && <RemoteArchiveNote snapshotId={row.id} action={<FetchButton row={row} />} />}
      <LossNote row={row} />
      <NearTimeLimitNote row={row} />
    </>
  );
}

/** Downloads an archive from its destination before it is needed. */
function FetchButton({ row }: { row: SnapshotDetail }) {
  const fetching = useActionAndRefresh(() => fetchArchive({ id: row.id }));
  return (
    <GuardedButton
      permission="snapshot.read"
      scopes={[row]}
      size="xs"
      loading={fetching.isPending}
      onClick={() => fetching.mutate()}
    >
      Download to Snapkeep
    </GuardedButton>
  );
}

/**
 * Says whether a snapshot has the records that are missing in its datacenter. Empty if none are missing, or if they
 * were removed much later.
 */
function LossNote({ row }: { row: SnapshotDetail }) {
  const { data } = useQuery(datacentersQuery);
  const dc = data?.datacenters.find((candidate) => isSameScope(candidate, row));
  const largeLoss = dc?.removal ?? null;
  const isFull = largeLoss?.lastFull?.id === row.id;
  if (dc === undefined || largeLoss === null || (!isFull && row.takenAt < largeLoss.before)) return null;
  return (
    <Note
      tone="bad"
      title={`${formatDatacenterLabel(dc)} has lost ${largeLoss.lost}.`}
      action={
        <Button size="xs" component={Link} href={buildDatacenterHref(dc)}>
          Restore or mark as intended
        </Button>
      }
    >
      {isFull
        ? "This is the last snapshot that contains those records."
        : "This snapshot doesn't contain those records. "}
      {!isFull && largeLoss.lastFull !== null && (
        <Link className="link" href={`/snapshots/${largeLoss.lastFull.id}`}>
          They were last seen in the <Time at={largeLoss.lastFull.takenAt} as="short" /> snapshot.
        </Link>
      )}
    </Note>
  );
}
