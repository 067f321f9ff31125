import { formatShortList } from "#core/kernel/text/format-text.ts";
import type { DatacenterHealth } from "#core/platform/clusters/contract.ts";

/** Why the cluster still has its old addresses. */
export type MoveObstacle = { title: string; detail: string };

/**
 * All datacenters of a cluster share its addresses, so new ones must also lead to those that still work.
 * @param listedDatacenters the datacenters that the new servers know
 */
export function findAddressChangeObstacle(
  target: Pick<DatacenterHealth, "clusterId" | "datacenter">,
  listedDatacenters: readonly string[],
  datacenters: readonly Pick<DatacenterHealth, "clusterId" | "datacenter" | "state">[],
): MoveObstacle | null {
  if (!listedDatacenters.includes(target.datacenter))
    return {
      title: `These servers don't know ${target.datacenter}`,
      detail: `They only list ${listedDatacenters.join(", ")}.`,
    };
  const cutOff = datacenters
    .filter(({ clusterId, state }) => clusterId === target.clusterId && state === "ok")
    .map(({ datacenter }) => datacenter)
    .filter((name) => !listedDatacenters.includes(name));
  if (cutOff.length === 0) return null;
  return {
    title: `These addresses would stop the snapshots of ${formatShortList(cutOff)}`,
    detail:
      "The new servers aren't federated yet. To use them anyway, change the addresses on the Clusters page.",
  };
}
