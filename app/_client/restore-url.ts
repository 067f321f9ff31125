import type { Datacenter } from "#core/kernel/scope.ts";
import { withQuery } from "./with-query.ts";

/** Compares a snapshot with a datacenter, by default its own, and lists what can be restored from it. */
export const differencesHref = (snapshotId: string, dc?: Datacenter): string =>
  withQuery("/comparisons", {
    a: snapshotId,
    b: "live",
    restore: true,
    cluster: dc?.clusterId,
    datacenter: dc?.datacenter,
  });

/** The ways to restore from a snapshot. */
export const waysHref = (snapshotId: string): string =>
  `/snapshots/${encodeURIComponent(snapshotId)}/restore`;
