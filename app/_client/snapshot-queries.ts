import type { ChangeAnswer } from "#core/changes/contract.ts";
import type {
  ListInput,
  SnapshotDetail,
  SnapshotPage,
  SnapshotRow,
  SnapshotSummary,
} from "#core/snapshots/contract.ts";
import { apiListQuery, apiPath, apiQuery } from "./api-query.ts";
import { pollInterval } from "./changes.ts";
import { isInProgress } from "./snapshot-facts.ts";

const busyMs = 1_000;
const quietMs = 5_000;

/** One page of the history. Polled every second while a snapshot is in progress. */
export const snapshotListQuery = (input: ListInput) =>
  apiListQuery<SnapshotPage>("snapshots", "/snapshots", {
    input,
    every: (page) => (page?.rows.some(isInProgress) ? busyMs : pollInterval(quietMs)),
  });

/** One snapshot, polled often while it is in progress and rarely afterwards. */
export const snapshotDetailQuery = (id: string) =>
  apiQuery<SnapshotDetail>("snapshots", apiPath`/snapshots/${id}`, {
    every: (row) => {
      if (row !== undefined && isInProgress(row)) return 500;
      // Any user can start to download its archive.
      return row !== undefined && row.awayAt !== null ? busyMs : pollInterval(10_000);
    },
  });

/** Changes since the previous snapshot. Available some seconds after the snapshot. */
export const snapshotChangeQuery = (id: string) =>
  apiQuery<ChangeAnswer>("snapshots", apiPath`/snapshots/${id}/changes`, {
    every: (answer) => (answer?.change === null ? pollInterval(quietMs) : false),
  });

/** Snapshots in progress. */
export function runningSnapshots(summary: SnapshotSummary | undefined): SnapshotRow[] {
  return (summary?.datacenters ?? []).flatMap(({ lastAttempt }) =>
    lastAttempt !== null && (lastAttempt.state === "taking" || lastAttempt.state === "uploading")
      ? [lastAttempt]
      : [],
  );
}

const summaryEvery = (summary: SnapshotSummary | undefined) =>
  runningSnapshots(summary).length > 0 ? busyMs : pollInterval(quietMs);

/** Every page loads it, so it has no history. */
export const summaryQuery = apiQuery<SnapshotSummary>("snapshots", "/snapshots/summary", {
  input: { history: false },
  every: summaryEvery,
});

export const summaryWithHistoryQuery = apiQuery<SnapshotSummary>("snapshots", "/snapshots/summary", {
  every: summaryEvery,
});
