import type { ConsulClient } from "#core/engine/consul/index.ts";
import type { RaftServers } from "#core/kernel/consul/consul-servers.ts";
import { AppError } from "#core/kernel/errors.ts";
import { type Datacenter, toScopeKey } from "#core/kernel/operations/scope.ts";
import type { ClusterView } from "../contract.ts";
import type { KnownDatacenters } from "../known-datacenters.ts";
import type { Listings } from "../listings.ts";
import { type HealthReading, readHealth } from "../read-health.ts";
import type { ClusterService } from "../service.ts";
import type { AddressComparisons } from "./comparisons.ts";
import { assertRoutedToDatacenter, createRoutingCheck } from "./misrouting.ts";

/** The servers that have answered for a datacenter. */
export type Answerer = {
  servers: RaftServers;
  /** Default: the address that last responded for the datacenter. */
  address?: string;
  /** The datacenters that an archive names. */
  archivedNames?: readonly string[];
};

type Round = { listings: Listings; onCompared: () => void };

const getLastUsedAddress = (client: ConsulClient, datacenter: string): string =>
  client.listAddressesInOrder(datacenter)[0] ?? "";

/** Keeps the answers of other servers from counting as a datacenter's health, snapshot or plan. */
export function createOwnServers(
  clusters: ClusterService,
  knownDatacenters: KnownDatacenters,
  comparisons: AddressComparisons,
) {
  return {
    /** A round doesn't wait for the comparison of unexpected servers. Their reading is null until `onCompared`. */
    createHealthReader(cluster: ClusterView, client: ConsulClient, round?: Round) {
      const routingChecks = new Map<string, ReturnType<typeof createRoutingCheck>>();
      function getOrCreateRoutingCheck(address: string) {
        return routingChecks.getOrInsertComputed(address, () =>
          createRoutingCheck(client, address, round?.listings.get(address)),
        );
      }
      return async (datacenter: string): Promise<HealthReading | null> => {
        const addressesBefore = client.listAddressesInOrder();
        const reading = await readHealth(client, datacenter);
        if (reading.state === "no_leader" && cluster.asideAddresses)
          return { ...reading, hasAsideAddresses: true };
        if (!reading.leader) return reading;
        const servers = reading.raftServers ?? [{ id: "", address: reading.leader }];
        const routing = getOrCreateRoutingCheck(getLastUsedAddress(client, datacenter));
        // With a rejected token, the agent can't confirm its datacenter, and the token is the first thing to fix.
        const problem = reading.tokenProblem ? null : await routing.detectProblem(datacenter, servers);
        if (problem !== null) return { state: "unreachable", problem, misroutedAddress: routing.address };
        // Servers that the token can't list never become the known ones, and must not cause a comparison in every round.
        const leaderBefore = knownDatacenters.get(toScopeKey({ clusterId: cluster.id, datacenter }))?.leader;
        if (reading.raftServers === undefined && reading.leader === leaderBefore) return reading;
        if (round === undefined) await comparisons.compareIfUnexpected(cluster, datacenter, servers);
        else if (await comparisons.compareInBackground(cluster, datacenter, servers, round.onCompared))
          return null;
        // A snapshot can also set an address aside, after it has named its leader and before another lists the servers.
        const isOutdated = addressesBefore.some(
          (address) => !client.listAddressesInOrder().includes(address),
        );
        return {
          ...(isOutdated ? await readHealth(client, datacenter) : reading),
          answeredBy: getLastUsedAddress(client, datacenter),
        };
      };
    },

    /** @throws AppError `consul_error` if these are known not to be the datacenter's servers. */
    async assertAnsweredByOwnServers(
      { clusterId, datacenter }: Datacenter,
      answerer: Answerer,
    ): Promise<void> {
      // A snapshot can outlast its cluster.
      if (!(await clusters.exists(clusterId))) return;
      const client = await clusters.getClient(clusterId);
      const { servers, address = getLastUsedAddress(client, datacenter), archivedNames } = answerer;
      // An archive that only names this datacenter needs no further request.
      if (archivedNames?.join() !== datacenter)
        await assertRoutedToDatacenter({ client, address, datacenter }, servers);
      const distrusted = await comparisons.compareIfUnexpected(
        await clusters.get(clusterId),
        datacenter,
        servers,
      );
      if (!distrusted.includes(address)) return;
      const userMessage = `${address} leads to other servers than the cluster's other addresses, so Snapkeep has set it aside. Try again, or choose the addresses on the Clusters page.`;
      throw new AppError("consul_error", userMessage, { retryable: true });
    },
  };
}
