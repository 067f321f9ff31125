import type { SnapshotService } from "#core/backup/snapshots/index.ts";
import type { Datacenter } from "#core/kernel/operations/scope.ts";
import type { ClusterService } from "#core/platform/clusters/index.ts";
import type { ComparisonSide } from "./contract.ts";

/** A snapshot of the history as a side. @throws AppError `not_found`. */
export async function loadSnapshotSide(
  snapshots: SnapshotService,
  snapshotId: string,
): Promise<ComparisonSide> {
  await snapshots.findStoredArchive(snapshotId);
  const { clusterId, clusterName, datacenter, takenAt, raftIndex, ...row } = await snapshots.get(snapshotId);
  const { archiveBytes, state, byName, note, source } = row;
  const scope = { clusterId, clusterName, datacenter };
  return { snapshotId, ...scope, takenAt, raftIndex, archiveBytes, state, byName, note, source };
}

/** A live cluster before its snapshot is taken. @throws AppError `not_found`. */
export async function buildPendingLiveSide(
  clusters: ClusterService,
  side: Datacenter,
  byName: string,
): Promise<ComparisonSide> {
  const { name } = await clusters.get(side.clusterId);
  return {
    snapshotId: null,
    clusterId: side.clusterId,
    clusterName: name,
    datacenter: side.datacenter,
    takenAt: null,
    raftIndex: null,
    archiveBytes: null,
    state: "taking",
    byName,
    note: "",
    source: "live",
  };
}
