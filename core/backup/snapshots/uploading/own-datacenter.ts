import type { Servers } from "#core/kernel/consul-servers.ts";
import type { Datacenter } from "#core/kernel/scope.ts";
import type { SnapshotStore } from "../store.ts";

export type ClusterList = { list: () => Promise<readonly { id: string; name: string }[]> };
type Matches = Awaited<ReturnType<SnapshotStore["datacentersWith"]>>;

/**
 * Finds the datacenter of an archive that a restored database doesn't know: the only one whose snapshots have one of its
 * servers. The raft address has to match, too, because a clone that was connected after the backup has the same IDs.
 */
export function createDatacenterFinder(store: SnapshotStore, clusters: ClusterList) {
  // The query reads the whole history, and most archives have the same servers.
  const matchesByServers = new Map<string, Matches>();

  /** @param nameInArchive the datacenter of the archive's nodes, if that is known. */
  return async (
    servers: Servers,
    nameInArchive: string | null,
  ): Promise<(Datacenter & { clusterName: string }) | null> => {
    const key = JSON.stringify(servers);
    const matches = matchesByServers.get(key) ?? (await store.datacentersWith(servers));
    matchesByServers.set(key, matches);
    const [match] = matches;
    if (matches.length > 1 || !match?.datacenter) return null;
    if (nameInArchive !== null && nameInArchive !== match.datacenter) return null;
    const cluster = (await clusters.list()).find(({ id }) => id === match.clusterId);
    return cluster
      ? { clusterId: cluster.id, clusterName: cluster.name, datacenter: match.datacenter }
      : null;
  };
}
