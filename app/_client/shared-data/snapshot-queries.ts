import type {
  SnapshotDetail,
  SnapshotListInput,
  SnapshotPage,
  SnapshotRow,
  SnapshotStatus,
} from "#core/backup/snapshots/contract.ts";
import { isRemoteOnly } from "#core/backup/snapshots/names.ts";
import type { ChangeAnswer } from "#core/inspect/changes/contract.ts";
import { apiListQuery, apiPath, apiQuery } from "../requests/api-query.ts";
import { choosePollInterval } from "../requests/change-stream.ts";
import { isSnapshotInProgress } from "./snapshot-state.ts";

const busyMs = 1_000;
const quietMs = 5_000;

/** One page of the history. Polled every second while a snapshot is in progress. */
export const snapshotListQuery = (input: SnapshotListInput) =>
  apiListQuery<SnapshotPage>("snapshots", "/snapshots", {
    input,
    every: (page) => (page?.rows.some(isSnapshotInProgress) ? busyMs : choosePollInterval(quietMs)),
  });

export const latestSnapshotsQuery = snapshotListQuery({ limit: 5 });

/** One snapshot, polled often while it is in progress and rarely afterwards. */
export const snapshotDetailQuery = (id: string) =>
  apiQuery<SnapshotDetail>("snapshots", apiPath`/snapshots/${id}`, {
    every: (row) => {
      if (row !== undefined && isSnapshotInProgress(row)) return 500;
      // Any user can start to download its archive.
      return row !== undefined && isRemoteOnly(row) ? busyMs : choosePollInterval(10_000);
    },
  });

/** Changes since the previous snapshot. Available some seconds after the snapshot. */
export const snapshotChangeQuery = (id: string) =>
  apiQuery<ChangeAnswer>("snapshots", apiPath`/snapshots/${id}/changes`, {
    every: (answer) => (answer?.change === null ? choosePollInterval(quietMs) : false),
  });

/** Snapshots in progress. */
export const filterRunningSnapshots = (status: SnapshotStatus | undefined): SnapshotRow[] =>
  status?.recent.filter(isSnapshotInProgress) ?? [];

/** Every page loads it. */
export const snapshotStatusQuery = apiQuery<SnapshotStatus>("snapshots", "/snapshots/status", {
  every: (status) => (filterRunningSnapshots(status).length > 0 ? busyMs : choosePollInterval(quietMs)),
});
