import { areKnownToShareNoServer, type RaftServers } from "#core/kernel/consul/consul-servers.ts";
import type { AddressSide, ClusterView } from "../contract.ts";

/**
 * Groups the addresses of a cluster by their servers, starting with those in use. Empty if no address is set aside.
 * @param lastServers what each address last named together with a leader
 */
export function groupAddressesByServers(
  { addresses, asideAddresses = [] }: Pick<ClusterView, "addresses" | "asideAddresses">,
  lastServers: ReadonlyMap<string, RaftServers>,
): AddressSide[] {
  if (asideAddresses.length === 0) return [];
  const getLastSeenServers = (address: string): RaftServers => lastServers.get(address) ?? [];
  const asideGroups: string[][] = [];
  for (const address of asideAddresses) {
    const group = asideGroups.find(
      (others) => !areKnownToShareNoServer(others.flatMap(getLastSeenServers), getLastSeenServers(address)),
    );
    if (group === undefined) asideGroups.push([address]);
    else group.push(address);
  }
  const inUse = addresses.filter((address) => !asideAddresses.includes(address));
  return [inUse, ...asideGroups]
    .filter((group) => group.length > 0)
    .map((group) => ({
      addresses: group,
      servers: [...new Set(group.flatMap(getLastSeenServers).map(({ address }) => address))].sort(),
      isInUse: group === inUse,
    }));
}
