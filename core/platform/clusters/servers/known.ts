import type { RaftServers } from "#core/kernel/consul/consul-servers.ts";
import { type Datacenter, toScopeKey } from "#core/kernel/operations/scope.ts";
import type { KnownDatacenter } from "../known-datacenters.ts";
import type { ClusterService } from "../service.ts";
import type { SnapshotServerReader } from "./removed.ts";

export type KnownServers = Datacenter & { clusterName: string; servers: RaftServers };
export type KnownServersDeps = {
  clusters: ClusterService;
  readSnapshotServers: SnapshotServerReader;
};

/**
 * The servers that these datacenters had when Snapkeep last saw them. Without operator:read, the health check learns no
 * servers, and the latest snapshot lists them instead. This doesn't ask Consul.
 */
export async function readKnownServers(
  { clusters, readSnapshotServers }: KnownServersDeps,
  datacenters: readonly (Datacenter & Pick<KnownDatacenter, "raftServers">)[],
): Promise<KnownServers[]> {
  const clusterNames = new Map((await clusters.list()).map(({ id, name }) => [id, name]));
  const inSnapshots = await readSnapshotServers(
    datacenters.filter(({ raftServers }) => raftServers.length === 0),
  );
  return datacenters
    .map(({ clusterId, datacenter, raftServers }) => {
      const clusterName = clusterNames.get(clusterId);
      const servers = inSnapshots.get(toScopeKey({ clusterId, datacenter })) ?? raftServers;
      return clusterName === undefined ? null : { clusterId, clusterName, datacenter, servers };
    })
    .filter((dc) => dc !== null);
}
