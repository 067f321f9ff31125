import { useQueries } from "@tanstack/react-query";
import type { NeededSnapshots } from "#core/monitoring/datacenters/contract.ts";
import { neededSnapshotsQuery } from "../queries.ts";
import { toIdBatches } from "./id-batches.ts";

export type NeededSnapshotsState = NeededSnapshots & { isLoading: boolean; hasFailed: boolean };

/** Which of these snapshots an open loss or an offer needs now. No earlier answer is reused. */
export function useNeededSnapshots(snapshotIds: readonly string[]): NeededSnapshotsState {
  const answers = useQueries({
    queries: toIdBatches(snapshotIds).map((ids) => ({ ...neededSnapshotsQuery(ids), gcTime: 0 })),
  });
  return {
    rows: answers.flatMap(({ data }) => data?.rows ?? []),
    isLoading: answers.some(({ isPending }) => isPending),
    hasFailed: answers.some(({ isError }) => isError),
  };
}
