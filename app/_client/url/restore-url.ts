import type { Datacenter } from "#core/kernel/operations/scope.ts";
import type { DifferenceFocus } from "#core/restore/differences/contract.ts";
import { withQuery } from "./with-query.ts";

/**
 * Compare with now: compares a snapshot with a datacenter, by default its own, and lists what can be restored from it.
 * @param focus the change that the user came from. Only lost writes are preselected. `pattern` and `kind` filter the list.
 */
export const buildDifferencesHref = (
  snapshotId: string,
  dc?: Datacenter,
  focus: DifferenceFocus & { pattern?: string; kind?: string } = {},
): string =>
  withQuery("/comparisons", {
    a: snapshotId,
    b: "live",
    restore: true,
    cluster: dc?.clusterId,
    datacenter: dc?.datacenter,
    ...focus,
  });

/** The ways to restore from a snapshot. */
export const buildRestoreOptionsHref = (snapshotId: string): string =>
  `/snapshots/${encodeURIComponent(snapshotId)}/restore`;
