import type { Clock } from "#core/kernel/clock.ts";
import { areApart, type Servers } from "#core/kernel/consul-servers.ts";
import { minuteMs } from "#core/kernel/durations.ts";
import type { Logger } from "#core/kernel/logger.ts";
import type { ClusterView } from "../contract.ts";
import type { KnownDatacenters } from "../known-datacenters.ts";
import { readServersWithLeader } from "./answering.ts";
import { chooseAside } from "./aside.ts";
import { type KnownServersDeps, readKnownServers } from "./known.ts";

const compareEveryMs = 2 * minuteMs;

export type AddressComparisons = ReturnType<typeof createAddressComparisons>;

/** Asks each address of a cluster for its servers, and sets aside those that lead to other ones. */
export function createAddressComparisons(
  deps: KnownServersDeps & { clock: Clock; log: Logger },
  known: KnownDatacenters,
  stopping: AbortSignal,
) {
  const { clusters, clock, log } = deps;
  /** The latest regular comparison of each cluster, and the version of the settings that it is for. */
  const latest = new Map<string, { updatedAt: string; startedMs: number; hasEnded: boolean }>();

  function latestOf({ id, updatedAt }: ClusterView) {
    const comparison = latest.get(id);
    return comparison?.updatedAt === updatedAt ? comparison : undefined;
  }

  async function knownServersOf(cluster: ClusterView, datacenter: string): Promise<Servers> {
    const [dc] = await readKnownServers(
      deps,
      known.inCluster(cluster.id).filter((candidate) => candidate.datacenter === datacenter),
    );
    return dc?.servers ?? [];
  }

  /** @returns the addresses that are set aside now */
  async function compare(cluster: ClusterView, datacenter: string): Promise<readonly string[]> {
    const knownServers = await knownServersOf(cluster, datacenter);
    const client = await clusters.client(cluster.id);
    const answers = await Promise.all(
      client.addresses.map(async (address) => ({
        address,
        servers: await readServersWithLeader(client, datacenter, address),
      })),
    );
    if (stopping.aborted) return [];
    const { asideAddresses: asideBefore = [] } = await clusters.get(cluster.id);
    const aside = chooseAside(answers, knownServers, asideBefore);
    if (aside.join() !== asideBefore.join()) await clusters.setAside(cluster, aside);
    return aside;
  }

  return {
    /** After the start, after saving and every few minutes. Nothing waits for it, because an address can be silent. */
    startIfDue(cluster: ClusterView): void {
      const startedMs = clock.monotonicMs();
      const previous = latestOf(cluster);
      if (cluster.addresses.length < 2 || (previous && startedMs - previous.startedMs < compareEveryMs))
        return;
      const datacenters = known.inCluster(cluster.id);
      const dc = datacenters.find(({ state }) => state === "ok") ?? datacenters[0];
      if (dc === undefined || stopping.aborted) return;
      const comparison = { updatedAt: cluster.updatedAt, startedMs, hasEnded: false };
      latest.set(cluster.id, comparison);
      compare(cluster, dc.datacenter).then(
        () => {
          comparison.hasEnded = true;
        },
        (error: unknown) =>
          log.warn({ err: error, clusterId: cluster.id }, "addresses could not be compared"),
      );
    },

    hasCompared: (cluster: ClusterView): boolean =>
      cluster.addresses.length < 2 || latestOf(cluster)?.hasEnded === true,

    /**
     * Compares at once if these aren't the known servers. Otherwise, they would become the known ones, and the next
     * comparison would set aside the right address.
     * @returns the addresses that are set aside now
     */
    async asideAfterSeeing(
      cluster: ClusterView,
      datacenter: string,
      servers: Servers,
    ): Promise<readonly string[]> {
      const isSurprising =
        cluster.addresses.length > 1 && areApart(await knownServersOf(cluster, datacenter), servers);
      return isSurprising ? compare(cluster, datacenter) : (cluster.asideAddresses ?? []);
    },
  };
}
