import { useQueries } from "@tanstack/react-query";
import { copiesQuery } from "#app/_client/shared-data/copy-queries.ts";
import type { CopyPage } from "#core/backup/destinations/contract.ts";
import { toIdBatches } from "./id-batches.ts";

export type SnapshotCopiesState = { rows: CopyPage["rows"]; isLoading: boolean; isComplete: boolean };

/** The copies of these snapshots that are in a destination, or are being written. A damaged copy has the secrets, too. */
export function useSnapshotCopies(snapshotIds: readonly string[]): SnapshotCopiesState {
  const pages = useQueries({
    queries: toIdBatches(snapshotIds).map((snapshotId) => ({
      ...copiesQuery({ snapshotId, limit: 200 }),
      gcTime: 0,
    })),
  });
  return {
    rows: pages
      .flatMap(({ data }) => data?.rows ?? [])
      .filter(({ state, copiedAt }) => (state === "waiting" ? copiedAt !== null : state !== "gone")),
    isLoading: pages.some(({ isPending }) => isPending),
    isComplete: pages.every(({ data }) => data?.nextCursor === null),
  };
}
