import { areDisjointServerIds, type RaftServers, toServerIds } from "#core/kernel/consul/consul-servers.ts";
import { type Datacenter, toScopeKey } from "#core/kernel/operations/scope.ts";
import { compareNames } from "#core/kernel/text/compare-names.ts";
import type { Clock } from "#core/kernel/time/clock.ts";
import type { ClusterView, DatacenterHealth, UnreachedCluster } from "./contract.ts";
import { findRestoreObstacle } from "./names.ts";
import type { NeededDatacenters } from "./needed-datacenters.ts";
import type { HealthReading } from "./read-health.ts";
import type { SavedDatacenter } from "./saved-datacenters.ts";
import { type ServerTrail, trackServerChange } from "./servers/trail.ts";

export type KnownDatacenter = Omit<DatacenterHealth, "removal"> & {
  sinceMs: number;
  stateBefore: DatacenterHealth["state"];
  raftServers: RaftServers;
  trail?: ServerTrail;
} & Pick<HealthReading, "indexAskedMs">;
export type KnownDatacenters = ReturnType<typeof createKnownDatacenters>;

const unlistedText =
  "Consul doesn't list this datacenter. If it was shut down for good, remove it on the Clusters page.";

function computeUnhealthySince(
  reading: HealthReading,
  earlier: string | undefined,
  nowMs: number,
): string | undefined {
  if (reading.state === "unknown") return earlier;
  const unhealthy = (reading.serversTotal ?? 0) - (reading.serversHealthy ?? 0);
  return unhealthy > 1 ? (earlier ?? new Date(nowMs).toISOString()) : undefined;
}

/** The last known state of every datacenter, in memory. */
export function createKnownDatacenters(clock: Clock) {
  const datacentersByKey = new Map<string, KnownDatacenter>();
  /** Clusters of which no datacenter is known, since none ever answered. */
  const unreached = new Map<string, UnreachedCluster>();
  const list = (): KnownDatacenter[] => [...datacentersByKey.values()];
  const listInCluster = (id: string): KnownDatacenter[] => list().filter(({ clusterId }) => clusterId === id);

  function recordHealthReading(
    cluster: ClusterView,
    datacenter: string,
    { answeredBy, ...reading }: HealthReading,
  ): void {
    const key = toScopeKey({ clusterId: cluster.id, datacenter });
    const nowMs = clock.nowMs();
    const before = datacentersByKey.get(key);
    // A check without a result neither begins nor ends an outage.
    const lastState = reading.state === "unknown" ? (before?.stateBefore ?? "unknown") : reading.state;
    const wasDown = findRestoreObstacle({ state: before?.stateBefore ?? "ok" }) !== null;
    const continues = wasDown
      ? findRestoreObstacle({ state: lastState }) !== null
      : before?.stateBefore === lastState;
    const sinceMs = before !== undefined && continues ? before.sinceMs : nowMs;
    // Servers that are replaced one by one hand their data on, and two checks in a row always have one in common.
    const newServersSince = areDisjointServerIds(
      toServerIds(before?.raftServers),
      toServerIds(reading.raftServers),
    )
      ? new Date(nowMs).toISOString()
      : before?.newServersSince;
    const recoveredAt =
      reading.state === "ok" && wasDown ? new Date(nowMs).toISOString() : before?.recoveredAt;
    const unhealthySince = computeUnhealthySince(reading, before?.unhealthySince, nowMs);
    const trail =
      reading.raftServers === undefined || answeredBy === undefined
        ? before?.trail
        : trackServerChange(
            before,
            { servers: reading.raftServers, address: answeredBy, addresses: cluster.addresses },
            list(),
          );
    datacentersByKey.set(key, {
      clusterId: cluster.id,
      clusterName: cluster.name,
      datacenter,
      leader: null,
      problem: null,
      serversTotal: null,
      serversHealthy: null,
      // Earlier data stays useful during an outage.
      consulVersion: before?.consulVersion ?? null,
      raftIndex: before?.raftIndex ?? null,
      raftServers: before?.raftServers ?? [],
      trail,
      isListed: before?.isListed ?? true,
      newServersSince,
      recoveredAt,
      unhealthySince,
      ...reading,
      objectiveMinutes: cluster.objectiveMinutes,
      checkedAt: new Date(nowMs).toISOString(),
      since: new Date(sinceMs).toISOString(),
      sinceMs,
      stateBefore: lastState,
    });
  }

  /** Starts with the stored state of the last process. The state of each datacenter is unknown until it responds. */
  function restoreSavedState(
    clusters: readonly ClusterView[],
    before: readonly SavedDatacenter[],
    needed: NeededDatacenters,
  ): void {
    const byKey = new Map<string, Datacenter & Partial<SavedDatacenter>>();
    for (const dc of [...needed.datacenters, ...before]) byKey.set(toScopeKey(dc), dc);
    for (const [key, { clusterId, datacenter, state, since, ...facts }] of byKey) {
      const cluster = clusters.find(({ id }) => id === clusterId);
      if (cluster === undefined) continue;
      recordHealthReading(cluster, datacenter, { ...facts, state: "unknown" });
      const noted = datacentersByKey.get(key);
      if (noted === undefined) continue;
      noted.checkedAt = null;
      noted.stateBefore = state ?? "unknown";
      noted.sinceMs = since ? Date.parse(since) : noted.sinceMs;
    }
  }

  const getExpectedDatacenters = (cluster: ClusterView, needed: NeededDatacenters): Datacenter[] =>
    [...datacentersByKey.values(), ...needed.datacenters].filter(({ clusterId }) => clusterId === cluster.id);

  /** Datacenters that no address lists stay as long as backups depend on them. */
  function markOrForgetUnlisted(
    cluster: ClusterView,
    names: readonly string[],
    needed: NeededDatacenters,
  ): void {
    for (const dc of getExpectedDatacenters(cluster, needed)) {
      if (names.includes(dc.datacenter)) continue;
      if (needed.has(dc))
        recordHealthReading(cluster, dc.datacenter, {
          state: "unreachable",
          problem: unlistedText,
          isListed: false,
        });
      else datacentersByKey.delete(toScopeKey(dc));
    }
  }

  function noteFailure(cluster: ClusterView, { state, problem }: HealthReading & { problem: string }): void {
    const before = listInCluster(cluster.id);
    for (const entry of before) recordHealthReading(cluster, entry.datacenter, { state, problem });
    if (before.length > 0) return;
    const since = unreached.get(cluster.id)?.since ?? new Date(clock.nowMs()).toISOString();
    unreached.set(cluster.id, { clusterId: cluster.id, clusterName: cluster.name, problem, since });
  }

  return {
    list,
    listInCluster,
    getExpectedDatacenters,
    get: (key: string) => datacentersByKey.get(key),
    listUnreached: () => [...unreached.values()],
    restoreSavedState,
    recordHealthReading,
    markOrForgetUnlisted,
    noteFailure,
    noteReached: (cluster: ClusterView): void => void unreached.delete(cluster.id),

    /** Whether the cluster has datacenters, and these names include none of them. */
    areNamesFromOtherCluster(clusterId: string, names: readonly unknown[]): boolean {
      const datacenters = listInCluster(clusterId);
      return datacenters.length > 0 && !datacenters.some(({ datacenter }) => names.includes(datacenter));
    },

    /** Forgets the clusters that were removed. */
    keepOnly(clusters: readonly ClusterView[]): void {
      const ids = new Set(clusters.map((cluster) => cluster.id));
      for (const [key, entry] of datacentersByKey)
        if (!ids.has(entry.clusterId)) datacentersByKey.delete(key);
      for (const id of unreached.keys()) if (!ids.has(id)) unreached.delete(id);
    },

    /** The state to store for the next process. */
    toSavedState: (): SavedDatacenter[] =>
      list()
        .map(({ stateBefore, lastContactMs: _, indexAskedMs: __, ...dc }) => ({
          ...dc,
          state: stateBefore,
        }))
        .sort((a, b) => compareNames(a.clusterId, b.clusterId) || compareNames(a.datacenter, b.datacenter)),
  };
}
