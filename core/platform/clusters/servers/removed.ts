import { type ConsulClient, readDatacenters } from "#core/engine/consul/index.ts";
import { haveSameServer, type RaftServers } from "#core/kernel/consul/consul-servers.ts";
import { nullIfExpected } from "#core/kernel/errors.ts";
import { type Datacenter, toScopeKey } from "#core/kernel/operations/scope.ts";
import { readAnsweringServers } from "./answering.ts";

/** The servers in the latest verified snapshot of each datacenter, by `toScopeKey`. */
export type SnapshotServerReader = (
  datacenters: readonly Datacenter[],
) => Promise<ReadonlyMap<string, RaftServers>>;

/** Whether a Consul is known to have a server from the latest snapshots of a removed cluster. */
export async function hasServerOfRemovedCluster(
  client: ConsulClient,
  clusterId: string,
  readSnapshotServers: SnapshotServerReader,
): Promise<boolean> {
  const names = (await readDatacenters(client).catch(nullIfExpected)) ?? [];
  const serversByScope = await readSnapshotServers(names.map((datacenter) => ({ clusterId, datacenter })));
  const matches = await Promise.all(
    names.map(async (datacenter) => {
      const earlierServers = serversByScope.get(toScopeKey({ clusterId, datacenter }));
      return (
        earlierServers !== undefined &&
        haveSameServer(earlierServers, await readAnsweringServers({ client, datacenter }))
      );
    }),
  );
  return matches.includes(true);
}
