import type { ArchiveRestoreFacts } from "#core/engine/archive/identity/index.ts";
import { determineSnapshotOrigin, type OriginContext } from "#core/inspect/origin/index.ts";
import { extractServerIds, type RaftServers, toServerIds } from "#core/kernel/consul/consul-servers.ts";
import { createDatacenterLabeler } from "#core/kernel/text/datacenter-label.ts";
import { readAnsweringServers } from "#core/platform/clusters/index.ts";
import type { RestoreTarget } from "./target.ts";

/**
 * Where a file is from. The command knows no labels, and no cluster but its target. A file is the target's own if they
 * share a server.
 * @param readLiveServers from a snapshot of the live data, for a token that can't list the servers
 */
export async function fetchSnapshotOriginContext(
  facts: ArchiveRestoreFacts,
  { client, datacenter }: RestoreTarget,
  readLiveServers: () => Promise<RaftServers>,
): Promise<OriginContext> {
  const noCluster = { clusterId: null, clusterName: "" };
  const label = { ...noCluster, datacenter: facts.datacenter };
  const file = {
    serverIds: extractServerIds(facts.report.meta),
    datacenters: facts.datacenter === null ? [] : [facts.datacenter],
  };
  const listedServers = await readAnsweringServers({ client, datacenter });
  const servers = toServerIds(listedServers).length > 0 ? listedServers : await readLiveServers();
  const target = { ...noCluster, datacenter, servers };
  return {
    origin: determineSnapshotOrigin({ label, file }, target, [target]),
    label,
    target,
    formatLabel: createDatacenterLabeler([]),
  };
}
