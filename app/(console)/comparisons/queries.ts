import { apiPath, apiQuery } from "#app/_client/requests/api-query.ts";
import { neverRefetch } from "#app/_client/requests/never-refetch.ts";
import { snapshotListQuery } from "#app/_client/shared-data/snapshot-queries.ts";
import type { ComparedRecord, Comparison, ValueDifference } from "#core/inspect/comparisons/contract.ts";
import type {
  DifferenceFocus,
  DifferenceList,
  DifferenceOutline,
  FolderRows,
  FolderRowsInput,
  OutlineInput,
} from "#core/restore/differences/contract.ts";

/** A request can run a failed comparison again, and a forgotten tab must not keep filling the disk. */
const pollMs = { running: 500, ready: 5 * 60_000, failed: false } as const;

/** Suggestions for the other side of a comparison. */
export const otherSideSnapshotsQuery = (side: Origin | null) =>
  snapshotListQuery({ ...toSameDatacenterFilter(side), limit: 12 });

/**
 * Polled often while it runs. A finished comparison never changes, but the server keeps it only while it is requested.
 */
export const comparisonQuery = (id: string) => ({
  ...apiQuery<Comparison>("comparisons", apiPath`/comparisons/${id}`, {
    every: (comparison) => pollMs[comparison?.state ?? "ready"],
  }),
  staleTime: ({ state }: { state: { data: Comparison | undefined } }) =>
    state.data?.state === "ready" ? 60_000 : 0,
});

export const outlineQuery = ({ id, ...input }: OutlineInput) => ({
  ...apiQuery<DifferenceOutline>("comparisons", apiPath`/comparisons/${id}/outline`, { input, every: false }),
  ...neverRefetch,
});

export const folderRowsQuery = ({ id, ...input }: FolderRowsInput) => ({
  ...apiQuery<FolderRows>("comparisons", apiPath`/comparisons/${id}/outline/rows`, { input, every: false }),
  ...neverRefetch,
});

export const restorableDifferencesQuery = (id: string, focus: DifferenceFocus) => ({
  ...apiQuery<DifferenceList>("comparisons", apiPath`/comparisons/${id}/restorable`, {
    input: focus,
    every: false,
  }),
  ...neverRefetch,
});

export const valueDifferenceQuery = (id: string, keyId: string) => ({
  ...apiQuery<ValueDifference>("comparisons", apiPath`/comparisons/${id}/value`, {
    input: { keyId, masked: true },
    every: false,
  }),
  ...neverRefetch,
});

export const recordDifferenceQuery = (id: string, kind: string, identity: string, identityNow?: string) => ({
  ...apiQuery<ComparedRecord>("comparisons", apiPath`/comparisons/${id}/record`, {
    input: { kind, identity, identityNow, masked: true },
    every: false,
  }),
  ...neverRefetch,
});

/** The filter for the snapshots of a side's datacenter. Another cluster can have one with the same name. */
export const toSameDatacenterFilter = (side: Origin | null) => ({
  ...(side?.datacenter ? { datacenter: side.datacenter } : {}),
  ...(side?.datacenter && side.clusterId ? { clusterId: side.clusterId } : {}),
});

type Origin = { clusterId: string | null; datacenter: string | null };
