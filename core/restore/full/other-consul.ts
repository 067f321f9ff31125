import { nullIfNotFound } from "#core/kernel/errors.ts";
import { type ClusterService, hasOtherAddresses } from "#core/platform/clusters/index.ts";
import type { RestoreRecord } from "./store.ts";

export const otherConsulText = "All of the cluster's addresses have changed since then";

/** Whether the cluster no longer has any address of the restore. Another Consul would then respond. */
export async function isOtherConsul(
  clusters: ClusterService,
  { clusterId, addressesJson }: Pick<RestoreRecord, "clusterId" | "addressesJson">,
): Promise<boolean> {
  const cluster = clusterId === null ? null : await clusters.get(clusterId).catch(nullIfNotFound);
  return cluster !== null && hasOtherAddresses(addressesJson, cluster.addresses);
}
