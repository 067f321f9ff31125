import type { SnapshotService } from "#core/backup/snapshots/index.ts";
import type { Clock } from "#core/kernel/time/clock.ts";
import type { ClusterService, HealthMonitor } from "#core/platform/clusters/index.ts";
import type { PreflightCheckView, PreflightView } from "../contract.ts";
import type { RestoreStore } from "../store.ts";
import { checkMaySkipSafety } from "../without-safety.ts";

type TargetFactsDeps = {
  store: RestoreStore;
  snapshots: SnapshotService;
  clusters: ClusterService;
  health: HealthMonitor;
  clock: Clock;
};

/** Requests within this time get the same result. */
const targetFreshMs = 2_000;

/** The target for the page of a preflight: its current state, and data from the history. */
export function createTargetFactsReader(deps: TargetFactsDeps) {
  const { store, snapshots, clusters, health, clock } = deps;

  /** Estimated from the last restore of the datacenter, in proportion to the size. */
  async function estimateRestoreMs(clusterId: string, datacenter: string, bytes: number | null) {
    const lastRestore = await store.findLastSucceeded(clusterId, datacenter);
    if (lastRestore?.firstByteSentAt == null || lastRestore.finishedAt === null || bytes === null)
      return null;
    const tookMs = Math.max(0, lastRestore.finishedAt.getTime() - lastRestore.firstByteSentAt.getTime());
    return Math.round((tookMs * bytes) / Math.max(1, Number(lastRestore.bytesTotal)));
  }

  return async function readTargetFacts(
    clusterId: string,
    datacenter: string,
    { lines, archiveBytes }: { lines: readonly PreflightCheckView[]; archiveBytes: number | null },
  ): Promise<PreflightView["target"]> {
    const { restoreApproval, name } = await clusters.get(clusterId);
    const { datacenters } = await health.listDatacenters();
    const lastCheck = datacenters.find(
      (check) => check.clusterId === clusterId && check.datacenter === datacenter,
    );
    const ageMs =
      lastCheck?.checkedAt == null
        ? Number.POSITIVE_INFINITY
        : clock.nowMs() - Date.parse(lastCheck.checkedAt);
    const current =
      lastCheck !== undefined && Math.abs(ageMs) < targetFreshMs
        ? lastCheck
        : await health.check(clusterId, datacenter);
    const lastSnapshot = await snapshots.readLastSizeAndDuration(clusterId, datacenter);
    const { state, leader, problem, consulVersion, serversTotal, serversHealthy, raftIndex } = current;
    const leaderName = current.servers?.find(({ isLeader }) => isLeader)?.name;
    return {
      clusterId,
      clusterName: name,
      datacenter,
      state,
      leader,
      ...(leaderName !== undefined && { leaderName }),
      problem,
      // Without its servers, a check only repeats an earlier version.
      consulVersion: current.servers === undefined ? null : consulVersion,
      serversTotal,
      serversHealthy,
      serversVoting: current.serversVoting,
      raftIndex,
      needsApproval: restoreApproval === "second-person",
      lastSnapshotBytes: lastSnapshot.bytes,
      lastSnapshotMs: lastSnapshot.ms,
      expectedMs: await estimateRestoreMs(clusterId, datacenter, archiveBytes),
      withoutSafety: await checkMaySkipSafety(deps, { clusterId, datacenter }, lines),
    };
  };
}
