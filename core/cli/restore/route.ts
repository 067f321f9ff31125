import type { ArchiveRestoreFacts } from "#core/engine/archive/identity/index.ts";
import { extractServerIds } from "#core/kernel/consul/consul-servers.ts";
import { createDatacenterLabeler } from "#core/kernel/text/datacenter-label.ts";
import { readAnsweringServers } from "#core/platform/clusters/index.ts";
import { determineSnapshotOrigin, type OriginContext } from "#core/restore/origin/index.ts";
import type { RestoreTarget } from "./target.ts";

/** Where a file is from. The command knows no labels, and no cluster but its target. */
export async function fetchSnapshotOriginContext(
  facts: ArchiveRestoreFacts,
  { client, datacenter }: RestoreTarget,
): Promise<OriginContext> {
  const noCluster = { clusterId: null, clusterName: "" };
  const label = { ...noCluster, datacenter: facts.datacenter };
  const file = {
    serverIds: extractServerIds(facts.report.meta),
    datacenters: facts.datacenter === null ? [] : [facts.datacenter],
  };
  const target = {
    ...noCluster,
    datacenter,
    servers: await readAnsweringServers({ client, datacenter }),
  };
  return {
    origin: determineSnapshotOrigin({ label, file }, target, [target]),
    label,
    target,
    formatLabel: createDatacenterLabeler([]),
  };
}
