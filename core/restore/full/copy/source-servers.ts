import type { Origin } from "#core/inspect/origin/contract.ts";
import { isCopyOrigin } from "#core/inspect/origin/names.ts";
import { haveSameServer, type RaftServers } from "#core/kernel/consul/consul-servers.ts";
import { toScopeKey } from "#core/kernel/operations/scope.ts";
import type { DatacenterHealth } from "#core/platform/clusters/contract.ts";

export type SeenServers = {
  inSnapshot: RaftServers;
  inTarget: RaftServers;
  datacenters: readonly Pick<DatacenterHealth, "clusterId" | "datacenter" | "state">[];
};

/**
 * Servers that get their own snapshot go back in time, under whichever name they are connected. An unavailable source
 * may be gone, or only out of Snapkeep's reach, so its restore stays a copy, with advice for both cases.
 */
export function addSourceServerStatus(
  origin: Origin,
  { inSnapshot, inTarget, datacenters }: SeenServers,
): Origin {
  const { source } = origin;
  if (source === null || !isCopyOrigin(origin)) return origin;
  if (haveSameServer(inSnapshot, inTarget)) return { ...origin, sourceServers: "shared" };
  const hasLeader = datacenters.some((dc) => toScopeKey(dc) === toScopeKey(source) && dc.state === "ok");
  return hasLeader ? origin : { ...origin, sourceServers: "unavailable" };
}
