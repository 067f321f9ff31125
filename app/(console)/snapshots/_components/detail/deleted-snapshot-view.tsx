"use client";

import { Button } from "@mantine/core";
import { IconTrash } from "@tabler/icons-react";
import { useQuery } from "@tanstack/react-query";
import { copiesQuery } from "#app/_client/shared-data/copy-queries.ts";
import { Link } from "#app/_ui/controls/link.tsx";
import { PageHead } from "#app/_ui/layout/page-head.tsx";
import { ErrorNote, ErrorPanel } from "#app/_ui/status/error-panel.tsx";
import { Note } from "#app/_ui/status/note.tsx";
import { Time } from "#app/_ui/text/time.tsx";
import type { CopyPage } from "#core/backup/destinations/contract.ts";
import { activityQuery } from "../../queries.ts";
import { ActivityPanel } from "./activity-panel.tsx";
import { SnapshotDetailSkeleton } from "./detail-skeleton.tsx";

/** The page of an ID that isn't in the history. The server leaves out what the user's role doesn't cover. */
export function DeletedSnapshotView({ id, error }: { id: string; error: Error }) {
  const activity = useQuery({ ...activityQuery(id), refetchInterval: false });
  const copies = useQuery(copiesQuery({ snapshotId: id }));
  if (activity.isPending || copies.isPending) return <SnapshotDetailSkeleton />;
  const deletion = activity.data?.events.find(
    ({ action, outcome }) => action === "snapshot.delete" && outcome === "ok",
  );
  const rows = copies.data?.rows ?? [];
  const allSnapshots = (
    <Button size="xs" component={Link} href="/snapshots">
      All snapshots
    </Button>
  );
  if (deletion === undefined && rows.length === 0)
    return (
      <ErrorPanel title={`Snapshot ${id} not found`} error={error} actions={allSnapshots}>
        It may have been deleted long ago, or belong to a datacenter that your role doesn't cover.
      </ErrorPanel>
    );
  return (
    <>
      <PageHead title="Deleted snapshot" actions={allSnapshots} />
      <Note icon={IconTrash}>
        {deletion === undefined ? (
          "Could not find out who deleted it. Its audit log entries may have been archived."
        ) : (
          <>
            Deleted by <b>{deletion.actorName}</b> (<Time at={deletion.at} as="short" />
            ).
          </>
        )}
      </Note>
      {copies.data === undefined ? (
        <ErrorNote title="Could not load its copies." error={copies.error} />
      ) : (
        <Copies id={id} rows={rows} />
      )}
      {deletion !== undefined && <ActivityPanel id={id} />}
    </>
  );
}

function Copies({ id, rows }: { id: string; rows: CopyPage["rows"] }) {
  if (rows.length === 0) return <Note>Snapkeep knows of no copy in a destination.</Note>;
  const names = [...new Set(rows.filter(({ state }) => state === "good").map((row) => row.destinationName))];
  const action = (
    <Button size="xs" component={Link} href={`/destinations/copies?snapshot=${encodeURIComponent(id)}`}>
      Show copies
    </Button>
  );
  return names.length === 0 ? (
    <Note tone="warn" title="None of its copies can be used now." action={action} />
  ) : (
    <Note
      title={`It has ${names.length === 1 ? "a copy" : "copies"} in ${names.join(", ")}.`}
      action={action}
    >
      Operators can restore the snapshot to the history from there.
    </Note>
  );
}
