import { useQuery } from "@tanstack/react-query";
import { snapshotDetailQuery } from "#app/_client/shared-data/snapshot-queries.ts";
import { datacenterPageQuery } from "#app/_client/shared-data/status-queries.ts";
import type { SnapshotDetail } from "#core/backup/snapshots/contract.ts";
import type { Datacenter } from "#core/kernel/operations/scope.ts";

/** The latest good snapshot of a datacenter. null: it has none. undefined: that is unknown. */
export function useLatestGoodSnapshot(dc: Datacenter | null): SnapshotDetail | null | undefined {
  const page = useQuery({
    ...datacenterPageQuery(dc ?? { clusterId: "", datacenter: "" }),
    enabled: dc !== null,
  });
  // `lastGood` can skip the snapshots of a loss, which are still the latest in the raft log.
  const last = page.data && (page.data.toRestore?.latest ?? null);
  const detail = useQuery({ ...snapshotDetailQuery(last?.id ?? ""), enabled: last != null });
  return last && detail.data;
}
