import { type ConsulClient, readDatacenters, statusTimeoutMs } from "#core/engine/consul/index.ts";
import { areKnownToShareNoServer, type RaftServers } from "#core/kernel/consul/consul-servers.ts";
import { nullIfExpected } from "#core/kernel/errors.ts";
import type { Logger } from "#core/kernel/logger.ts";
import { type Datacenter, toScopeKey } from "#core/kernel/operations/scope.ts";
import type { Clock } from "#core/kernel/time/clock.ts";
import { minuteMs } from "#core/kernel/time/durations.ts";
import type { AddressSide, ClusterView } from "../contract.ts";
import type { KnownDatacenters } from "../known-datacenters.ts";
import { readServersIfLeaderExists } from "./answering.ts";
import { chooseDistrustedAddresses } from "./distrusted-addresses.ts";
import { type KnownServersDeps, readKnownServers } from "./known.ts";
import { groupAddressesByServers } from "./sides.ts";

const compareEveryMs = 2 * minuteMs;

export type AddressComparisons = ReturnType<typeof createAddressComparisons>;

/** Asks each address of a cluster for its servers, and sets aside those that lead to other ones. */
export function createAddressComparisons(
  deps: KnownServersDeps & { clock: Clock; log: Logger },
  knownDatacenters: KnownDatacenters,
  stopping: AbortSignal,
) {
  const { clusters, clock, log } = deps;
  /** The latest regular comparison of each cluster, and the version of the settings that it is for. */
  const latestComparisons = new Map<string, { updatedAt: string; startedMs: number; hasEnded: boolean }>();

  /** The comparisons that health rounds have started for unexpected servers, by `toScopeKey`. */
  const unexpectedComparisons = new Map<string, { servers: RaftServers; hasEnded: boolean }>();

  /** The servers that last answered at each address, by the cluster's ID. */
  const lastServers = new Map<string, Map<string, RaftServers>>();

  const warn = (cluster: ClusterView, error: unknown): void =>
    log.warn({ err: error, clusterId: cluster.id }, "addresses could not be compared");

  function findCurrentComparison({ id, updatedAt }: ClusterView) {
    const comparison = latestComparisons.get(id);
    return comparison?.updatedAt === updatedAt ? comparison : undefined;
  }

  async function loadKnownServers(cluster: ClusterView, datacenter: string): Promise<RaftServers> {
    const [dc] = await readKnownServers(
      deps,
      knownDatacenters.listInCluster(cluster.id).filter((candidate) => candidate.datacenter === datacenter),
    );
    return dc?.servers ?? [];
  }

  const areServersUnexpected = async (
    cluster: ClusterView,
    datacenter: string,
    servers: RaftServers,
  ): Promise<boolean> =>
    cluster.addresses.length > 1 &&
    areKnownToShareNoServer(await loadKnownServers(cluster, datacenter), servers);

  /** An address that lists none of the cluster's datacenters is compared by the servers of its own. */
  async function readAddressServers(
    client: ConsulClient,
    { clusterId, datacenter }: Datacenter,
    address: string,
  ) {
    const [servers, names] = await Promise.all([
      readServersIfLeaderExists(client, datacenter, address),
      readDatacenters(client, { address, timeoutMs: statusTimeoutMs }).catch(nullIfExpected),
    ]);
    if (names?.[0] === undefined || !knownDatacenters.areNamesFromOtherCluster(clusterId, names))
      return { address, servers, isForeign: false };
    return { address, servers: await readServersIfLeaderExists(client, names[0], address), isForeign: true };
  }

  /** @returns the addresses that are set aside now */
  async function compareAndSetAsideAddresses(
    cluster: ClusterView,
    datacenter: string,
  ): Promise<readonly string[]> {
    const dc = { clusterId: cluster.id, datacenter };
    // Another connected datacenter's servers aren't this one's until a user has accepted them.
    const trail = knownDatacenters.get(toScopeKey(dc))?.trail;
    const knownServers = trail?.movedAddress
      ? trail.formerServers
      : await loadKnownServers(cluster, datacenter);
    const client = await clusters.getClient(cluster.id);
    const answers = await Promise.all(
      client.addresses.map((address) => readAddressServers(client, dc, address)),
    );
    answers.sort((a, b) => Number(a.isForeign) - Number(b.isForeign));
    if (stopping.aborted) return [];
    const serversBefore = lastServers.get(cluster.id);
    lastServers.set(
      cluster.id,
      new Map(
        answers.map(({ address, servers }) => [
          address,
          servers.length > 0 ? servers : (serversBefore?.get(address) ?? []),
        ]),
      ),
    );
    const { asideAddresses: asideBefore = [] } = await clusters.get(cluster.id);
    const distrusted = chooseDistrustedAddresses(answers, knownServers, asideBefore);
    if (distrusted.join() !== asideBefore.join()) await clusters.setAside(cluster, distrusted);
    return distrusted;
  }

  return {
    /** After the start, after saving and every few minutes. Nothing waits for it, because an address can be silent. */
    startIfDue(cluster: ClusterView): void {
      const startedMs = clock.monotonicMs();
      const previous = findCurrentComparison(cluster);
      if (cluster.addresses.length < 2 || (previous && startedMs - previous.startedMs < compareEveryMs))
        return;
      const datacenters = knownDatacenters.listInCluster(cluster.id);
      const dc = datacenters.find(({ state }) => state === "ok") ?? datacenters[0];
      if (dc === undefined || stopping.aborted) return;
      const comparison = { updatedAt: cluster.updatedAt, startedMs, hasEnded: false };
      latestComparisons.set(cluster.id, comparison);
      compareAndSetAsideAddresses(cluster, dc.datacenter).then(
        () => {
          comparison.hasEnded = true;
        },
        (error: unknown) => warn(cluster, error),
      );
    },

    getAddressSides: (cluster: ClusterView): AddressSide[] =>
      groupAddressesByServers(cluster, lastServers.get(cluster.id) ?? new Map()),

    hasCompared: (cluster: ClusterView): boolean =>
      cluster.addresses.length < 2 || findCurrentComparison(cluster)?.hasEnded === true,

    /**
     * Compares at once if these aren't the known servers. Otherwise, they would become the known ones, and the next
     * comparison would set aside the right address.
     * @returns the addresses that are set aside now
     */
    async compareIfUnexpected(
      cluster: ClusterView,
      datacenter: string,
      servers: RaftServers,
    ): Promise<readonly string[]> {
      return (await areServersUnexpected(cluster, datacenter, servers))
        ? compareAndSetAsideAddresses(cluster, datacenter)
        : (cluster.asideAddresses ?? []);
    },

    /** The same without waiting. @returns true during the comparison. Ask again after `onCompared`. */
    async compareInBackground(
      cluster: ClusterView,
      datacenter: string,
      servers: RaftServers,
      onCompared: () => void,
    ): Promise<boolean> {
      const key = toScopeKey({ clusterId: cluster.id, datacenter });
      const earlier = unexpectedComparisons.get(key);
      if (earlier?.hasEnded) unexpectedComparisons.delete(key);
      if (!(await areServersUnexpected(cluster, datacenter, servers))) return false;
      if (earlier !== undefined && !areKnownToShareNoServer(earlier.servers, servers))
        return !earlier.hasEnded;
      const comparison = { servers, hasEnded: false };
      unexpectedComparisons.set(key, comparison);
      compareAndSetAsideAddresses(cluster, datacenter).then(
        () => {
          comparison.hasEnded = true;
          onCompared();
        },
        (error: unknown) => {
          unexpectedComparisons.delete(key);
          warn(cluster, error);
        },
      );
      return true;
    },
  };
}
