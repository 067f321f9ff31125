import { nullIfNotFound } from "#core/kernel/errors.ts";
import { areAllAddressesNew, type ClusterService } from "#core/platform/clusters/index.ts";
import type { RestoreRecord } from "./store.ts";

export const otherConsulText = "All of the cluster's addresses have changed since then";

/** Whether the cluster no longer has any address of the restore. Another Consul would then respond. */
export async function wereClusterAddressesReplaced(
  clusters: ClusterService,
  { clusterId, addressesJson }: Pick<RestoreRecord, "clusterId" | "addressesJson">,
): Promise<boolean> {
  const cluster = clusterId === null ? null : await clusters.get(clusterId).catch(nullIfNotFound);
  return cluster !== null && areAllAddressesNew(addressesJson, cluster.addresses);
}
