import { withQuery } from "./with-query.ts";

/** Compares a snapshot with its datacenter, and lists what can be restored from it. */
export const differencesHref = (snapshotId: string): string =>
  withQuery("/comparisons", { a: snapshotId, b: "live", restore: true });

/** The ways to restore from a snapshot. */
export const waysHref = (snapshotId: string): string =>
  `/snapshots/${encodeURIComponent(snapshotId)}/restore`;
