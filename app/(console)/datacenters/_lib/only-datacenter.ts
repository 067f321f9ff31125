import type { Datacenter } from "#core/kernel/operations/scope.ts";
import type { FleetOverviewData } from "#core/monitoring/datacenters/contract.ts";

/** The datacenter whose page is the overview, because there is no other one and no cluster that never responded. */
export function findSoleDatacenter({
  datacenters: [only, second],
  unreached,
}: FleetOverviewData): Datacenter | null {
  if (only === undefined || second !== undefined || unreached.length > 0) return null;
  return { clusterId: only.clusterId, datacenter: only.datacenter };
}
