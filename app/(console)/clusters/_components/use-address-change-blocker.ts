"use client";
import { useCan } from "#app/_client/session/use-viewer.ts";
import type { ClusterView } from "#core/platform/clusters/contract.ts";

/** Why this user can't save other addresses for a cluster, or null. */
export function useAddressChangeBlocker({ id, source, fixed }: ClusterView): string | null {
  const can = useCan("cluster.manage", { clusterId: id, datacenter: null });
  if (source === "environment")
    return "To change the addresses, restart Snapkeep with another CONSUL_HTTP_ADDR and, for HTTPS, CONSUL_CACERT.";
  return fixed ?? (can.allowed ? null : "Only an administrator of the cluster can change its addresses.");
}
