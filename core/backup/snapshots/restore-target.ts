import type { OperationRunContext } from "#core/engine/db/index.ts";
import { evaluateAccess } from "#core/platform/access/contract.ts";
import type { ClusterService } from "#core/platform/clusters/index.ts";
import type { SnapshotService } from "./service.ts";

type RestoreRequest = { snapshotId: string; clusterId: string; datacenter: string };

/**
 * The target of operations that bring a snapshot, or a part of it, into a datacenter. They need permissions for both
 * datacenters, because the secrets of one are written into the other.
 */
export function createRestoreAuditTargetLoader(
  deps: { clusters: Pick<ClusterService, "get">; snapshots: Pick<SnapshotService, "readScope"> },
  formatLabel: (request: { snapshotId: string; datacenter: string; clusterName: string }) => string,
) {
  return async ({ caller }: OperationRunContext, { snapshotId, clusterId, datacenter }: RestoreRequest) => {
    const { name: clusterName } = await deps.clusters.get(clusterId);
    const from = await deps.snapshots.readScope(snapshotId);
    const into = { clusterId, datacenter };
    // The error names the first of the two that the caller has no access to, as for unknown ones.
    const seesCluster = caller.kind === "system" || evaluateAccess(caller, "cluster.read", [into]).allowed;
    return {
      kind: seesCluster ? "snapshot" : "cluster",
      id: null,
      label: formatLabel({ snapshotId, datacenter, clusterName }),
      snapshotId,
      scopes: [into, from],
    };
  };
}
