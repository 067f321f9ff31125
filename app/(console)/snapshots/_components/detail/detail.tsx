"use client";

import { Button } from "@mantine/core";
import { IsRestoringProvider, useQuery } from "@tanstack/react-query";
import { useRouter } from "next/navigation";
import { lazy, useState } from "react";
import { isNotFoundError } from "#app/_client/requests/api.ts";
import { datacentersQuery } from "#app/_client/shared-data/cluster-queries.ts";
import { snapshotDetailQuery } from "#app/_client/shared-data/snapshot-queries.ts";
import {
  isArchiveExpected,
  isSnapshotInProgress,
  shouldHighlightStaleness,
} from "#app/_client/shared-data/snapshot-state.ts";
import { Link } from "#app/_ui/controls/link.tsx";
import { useReturnFocus } from "#app/_ui/dialogs/use-return-focus.ts";
import { Crumbs } from "#app/_ui/layout/crumbs.tsx";
import { LazyContent, LazyControl } from "#app/_ui/layout/lazy.tsx";
import { ErrorPanel } from "#app/_ui/status/error-panel.tsx";
import { Note } from "#app/_ui/status/note.tsx";
import { formatSnapshotDatacenter } from "#app/_ui/text/snapshot-name.ts";
import { useTimeFormatters } from "#app/_ui/text/time.tsx";
import { useContentsUrl } from "#app/(console)/_contents/index.ts";
import { SelectionTray } from "#app/(console)/_selection/index.ts";
import type { SnapshotDetail } from "#core/backup/snapshots/contract.ts";
import { isNearTransferLimit, isRemoteOnly } from "#core/backup/snapshots/names.ts";
import { TakeHost } from "../take/take-host.tsx";
import { DetailHead } from "./detail-head.tsx";
import { SnapshotDetailSkeleton } from "./detail-skeleton.tsx";
import { FactsStrip } from "./facts-strip.tsx";
import { SnapshotTabs } from "./snapshot-tabs.tsx";
import { describeSnapshotStaleness } from "./staleness-text.ts";
import { useDrillRequest } from "./use-drill-request.ts";

const ProgressPanel = lazy(() =>
  import("./progress-panel.tsx").then((module) => ({ default: module.ProgressPanel })),
);
const FailurePanel = lazy(() =>
  import("./failure-panel.tsx").then((module) => ({ default: module.FailurePanel })),
);
const RareNotes = lazy(() => import("./rare-notes.tsx").then((module) => ({ default: module.RareNotes })));
const DeletedSnapshotView = lazy(() =>
  import("./deleted-snapshot-view.tsx").then((module) => ({ default: module.DeletedSnapshotView })),
);
const DeleteDialog = lazy(() =>
  import("../delete-dialog.tsx").then((module) => ({ default: module.DeleteDialog })),
);

export function SnapshotDetailView({ id }: { id: string }) {
  const times = useTimeFormatters();
  const router = useRouter();
  const [deleting, setDeleting] = useState(false);
  // No requests while the snapshot is being deleted: they would return 404.
  const query = useQuery({ ...snapshotDetailQuery(id), enabled: !deleting });
  const row = query.data;
  const hasNotes = useHasSnapshotNotices(row);
  useReturnFocus(deleting);
  const trail = [
    { label: "Snapshots", href: "/snapshots" },
    ...(row?.datacenter
      ? [
          {
            label: formatSnapshotDatacenter(row),
            href: `/snapshots?${new URLSearchParams({ ...(row.clusterId === null ? {} : { clusterId: row.clusterId }), datacenter: row.datacenter })}`,
          },
        ]
      : []),
    row === undefined ? { label: id, mono: true } : { label: times.title(row.takenAt) },
  ];
  return (
    <>
      <Crumbs items={trail} />
      {(row === undefined || isNotFoundError(query.error)) && query.isError && (
        <Unreadable id={id} error={query.error} onRetry={() => void query.refetch()} />
      )}
      {row === undefined && !query.isError && <SnapshotDetailSkeleton />}
      {row !== undefined && !isNotFoundError(query.error) && (
        <IsRestoringProvider value={deleting}>
          <DetailHead row={row} onDelete={() => setDeleting(true)} />
          {hasNotes && (
            <LazyContent>
              <RareNotes row={row} />
            </LazyContent>
          )}
          <Body row={row} />
          {isArchiveExpected(row) && <SelectionTray id={row.id} />}
        </IsRestoringProvider>
      )}
      {deleting && row !== undefined && (
        <LazyControl>
          <DeleteDialog
            rows={[row]}
            onClose={() => setDeleting(false)}
            onDeleted={() => router.push("/snapshots")}
          />
        </LazyControl>
      )}
      <TakeHost />
    </>
  );
}

function useHasSnapshotNotices(row: SnapshotDetail | undefined): boolean {
  const { data } = useQuery(datacentersQuery);
  const dc = data?.datacenters.find(
    (candidate) => candidate.clusterId === row?.clusterId && candidate.datacenter === row.datacenter,
  );
  return row !== undefined && (isRemoteOnly(row) || isNearTransferLimit(row) || dc?.removal != null);
}

function Body({ row }: { row: SnapshotDetail }) {
  const running = isSnapshotInProgress(row);
  const url = useContentsUrl();
  const times = useTimeFormatters();
  const drill = useDrillRequest(() => url.showTab("details", "replace"));
  return (
    <>
      {running && (
        <LazyContent>
          <ProgressPanel row={row} />
        </LazyContent>
      )}
      {(row.state === "failed" || row.state === "cancelled" || row.state === "corrupt") && (
        <LazyContent>
          <FailurePanel row={row} />
        </LazyContent>
      )}
      {row.loadProblem !== null && (
        <Note tone={row.loadProblem.isCertain ? "bad" : "warn"} title={`${row.loadProblem.title}.`}>
          {row.loadProblem.detail} {row.loadProblem.todo}
        </Note>
      )}
      <FactsStrip row={row} onDrill={drill.requestDrill} />
      {isArchiveExpected(row) &&
        row.mode === "stale" &&
        (row.state === "stale" || shouldHighlightStaleness(row)) && (
          <Note tone="warn">{describeSnapshotStaleness(row, times)}</Note>
        )}
      <SnapshotTabs row={row} url={url} drill={drill} />
    </>
  );
}

function Unreadable({ id, error, onRetry }: { id: string; error: Error; onRetry: () => void }) {
  if (isNotFoundError(error))
    return (
      <LazyContent fallback={<SnapshotDetailSkeleton />}>
        <DeletedSnapshotView id={id} error={error} />
      </LazyContent>
    );
  return (
    <ErrorPanel
      title="Could not load the snapshot"
      error={error}
      onRetry={onRetry}
      actions={
        <Button size="xs" component={Link} href="/snapshots">
          All snapshots
        </Button>
      }
    >
      The archive is not affected.
    </ErrorPanel>
  );
}
