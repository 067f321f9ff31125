import { useQuery } from "@tanstack/react-query";
import { useScopePermissionCheck } from "#app/_client/session/viewer.tsx";
import { datacentersQuery } from "#app/_client/shared-data/cluster-queries.ts";
import { explainNotRestorable } from "#app/_client/shared-data/snapshot-state.ts";
import type { SnapshotRow } from "#core/backup/snapshots/contract.ts";
import { toScopeKey } from "#core/kernel/operations/scope.ts";

/** Why the snapshot can't be copied into another datacenter; null if it can. */
export function useCopyRestoreBlocker(row: SnapshotRow): string | null {
  const canRestoreIn = useScopePermissionCheck("restore.run");
  const datacenters = useQuery(datacentersQuery).data?.datacenters;
  const hasTarget = datacenters?.some((dc) => toScopeKey(dc) !== toScopeKey(row) && canRestoreIn(dc)) ?? true;
  return (
    explainNotRestorable(row) ?? (hasTarget ? null : "Snapkeep has no other datacenter that you can restore")
  );
}
