import {
  type ConsulClient,
  findWriteRestriction,
  mayDifferByAddress,
  readDatacenters,
} from "#core/engine/consul/index.ts";
import { waitAtMost } from "#core/kernel/concurrency/wait-at-most.ts";
import { areKnownToShareNoServer, type RaftServers } from "#core/kernel/consul/consul-servers.ts";
import { type AppError, isAppError } from "#core/kernel/errors.ts";
import { formatShortList } from "#core/kernel/text/format-text.ts";
import type { ConnectionCheck } from "../contract.ts";
import { toFailedHealthReading } from "../read-health.ts";
import { readAnsweringServers, readServersIfLeaderExists } from "../servers/answering.ts";
import { createRoutingCheck } from "../servers/misrouting.ts";
import { createConnectionPass, createConnectionWarning } from "./check.ts";
import type { DeadlineWaiter } from "./deadline.ts";

/** The datacenters that an address lists, or its failure. */
type Probe = { address: string; result: Promise<string[] | AppError> };
export type DatacenterServers = { datacenter: string; servers: RaftServers };
type Reached = { address: string; datacenters: string[] };

/** Once an address has responded, how long those before it can still take. */
const graceMs = 2_000;

export const probeAddresses = (client: ConsulClient, awaitInTime: DeadlineWaiter): Probe[] =>
  [...new Set(client.addresses)].map((address) => ({
    address,
    result: awaitInTime(readDatacenters(client, { address })),
  }));

/**
 * Finds the address that requests would end up at, without waiting for the timeouts of silent ones.
 * @returns the failures on the way, if there is none.
 */
export async function findFirstReachable(probes: readonly Probe[]): Promise<Reached | AppError[]> {
  const allEnded = Promise.all(probes.map(({ result }) => result));
  await Promise.race(probes.map(async ({ result }) => isAppError(await result) && allEnded));
  await waitAtMost(allEnded, graceMs);
  const failures: AppError[] = [];
  for (const { address, result } of probes) {
    if (!(await waitAtMost(result, 0))) continue;
    const answer = await result;
    if (!isAppError(answer)) return { address, datacenters: answer };
    failures.push(answer);
    if (!mayDifferByAddress(answer)) break;
  }
  return failures;
}

/** One line for each address besides the reached one: whether it responds, and with the same servers for a datacenter. */
export function checkOtherAddresses(
  client: ConsulClient,
  probes: readonly Probe[],
  {
    reachedAddress,
    datacenter,
    awaitInTime,
  }: { reachedAddress: string; datacenter: string; awaitInTime: DeadlineWaiter },
): Promise<ConnectionCheck>[] {
  const otherProbes = probes.filter(({ address }) => address !== reachedAddress);
  if (otherProbes.length === 0) return [];
  async function fetchServersFromAddress(address: string): Promise<RaftServers> {
    const servers = await awaitInTime(readServersIfLeaderExists(client, datacenter, address));
    return isAppError(servers) ? [] : servers;
  }
  const reachedServers = fetchServersFromAddress(reachedAddress);
  const advice = "All addresses must belong to the same cluster.";

  return otherProbes.map(async ({ address, result }) => {
    const datacenters = await result;
    if (isAppError(datacenters))
      return createConnectionWarning(
        "address",
        `Can't use ${address}`,
        toFailedHealthReading(datacenters).problem,
      );
    if (!datacenters.includes(datacenter))
      return createConnectionWarning(
        "address",
        `${address} doesn't know ${datacenter}`,
        `It lists ${formatShortList(datacenters) || "no datacenter"}. ${advice}`,
      );
    const [expectedServers, servers] = await Promise.all([reachedServers, fetchServersFromAddress(address)]);
    if (servers.length === 0 || expectedServers.length === 0) {
      const unknownAddress = servers.length === 0 ? address : reachedAddress;
      return createConnectionWarning(
        "address",
        `Could not compare the servers at ${address}`,
        `${unknownAddress} named no servers with a leader for ${datacenter}.`,
      );
    }
    return areKnownToShareNoServer(expectedServers, servers)
      ? createConnectionWarning(
          "address",
          `${address} leads to other servers than ${reachedAddress}`,
          `In ${datacenter}, they have no server in common. ${advice}`,
        )
      : createConnectionPass("address", "Also connected", address);
  });
}

/** A datacenter with a known name can be another Consul, whose data would then count as a loss. */
export async function checkKnownServers(
  client: ConsulClient,
  address: string,
  { datacenter, servers }: DatacenterServers,
): Promise<ConnectionCheck[]> {
  const answeringServers = await readAnsweringServers({ client, datacenter, address });
  if (!areKnownToShareNoServer(servers, answeringServers)) return [];
  return [
    createConnectionWarning(
      "address",
      `None of the known servers of ${datacenter} is at ${address}`,
      "That is expected after rebuilding the cluster. If this is another cluster, add it separately.",
    ),
  ];
}

/** Only a warning, because backups work without writes. */
export async function checkAddressAllowsWrites(
  client: ConsulClient,
  { address, result }: Probe,
  awaitInTime: DeadlineWaiter,
): Promise<ConnectionCheck[]> {
  const datacenters = await result;
  if (isAppError(datacenters)) return [];
  const restriction = await awaitInTime(
    findWriteRestriction(client, { datacenter: datacenters[0] ?? "" }, [address]),
  );
  if (restriction === null || isAppError(restriction)) return [];
  return [createConnectionWarning("address", restriction.title, `${restriction.detail} ${restriction.todo}`)];
}

/** A proxy that drops the query does so for every datacenter, so the nearest other one is enough. */
export async function checkRouting(
  client: ConsulClient,
  { address, datacenters }: Reached,
): Promise<ConnectionCheck[]> {
  const [, datacenter] = datacenters;
  if (datacenter === undefined) return [];
  const servers = await readAnsweringServers({ client, datacenter, address });
  const problem = await createRoutingCheck(client, address, datacenters).detectProblem(datacenter, servers);
  return problem === null
    ? []
    : [createConnectionWarning("address", "Requests don't reach the other datacenters", problem)];
}
