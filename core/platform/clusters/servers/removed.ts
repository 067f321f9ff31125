import { type ConsulClient, readDatacenters } from "#core/engine/consul/index.ts";
import { haveSameServer } from "#core/kernel/consul/consul-servers.ts";
import { nullIfExpected } from "#core/kernel/errors.ts";
import { toScopeKey } from "#core/kernel/operations/scope.ts";
import { readAnsweringServers } from "./answering.ts";
import type { KnownServersDeps } from "./known.ts";

/** Whether a Consul is known to have a server from the latest snapshots of a removed cluster. */
export async function hasServerOfRemovedCluster(
  client: ConsulClient,
  clusterId: string,
  readSnapshotServers: KnownServersDeps["readSnapshotServers"],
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
