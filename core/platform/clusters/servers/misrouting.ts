import { z } from "zod";
import { type ConsulClient, readAgentSelf, statusTimeoutMs } from "#core/engine/consul/index.ts";
import {
  areKnownToShareNoServer,
  haveSameServer,
  type RaftServers,
  toServerIds,
} from "#core/kernel/consul/consul-servers.ts";
import { AppError, nullIfExpected } from "#core/kernel/errors.ts";
import { readAnsweringServers, readPeers } from "./answering.ts";

export const misroutedText =
  "If it is a proxy, make it pass on the query string, which names the datacenter.";

/** @throws AppError with the reason `misrouted` if these servers are those of the agent's own datacenter, and not of this one. */
export async function assertRoutedToDatacenter(
  { client, address, datacenter }: { client: ConsulClient; address: string; datacenter: string },
  servers: RaftServers,
): Promise<void> {
  const problem = await createRoutingCheck(client, address).detectProblem(datacenter, servers);
  if (problem !== null) throw new AppError("consul_error", problem, { reason: "misrouted" });
}

/**
 * Finds the datacenters for which an address answers with the servers of its agent's own datacenter, as it does behind a
 * proxy that drops `?dc=`. One check serves all datacenters of a health round, and reads the agent's facts once.
 * @param names the datacenters that this address has just listed
 */
export function createRoutingCheck(client: ConsulClient, address: string, names?: readonly string[]) {
  const getJsonOrNull = (path: string) =>
    client.getJson(path, { address, timeoutMs: statusTimeoutMs }).catch(nullIfExpected);
  let ownPeers: Promise<RaftServers> | undefined;
  let agent: Promise<{ datacenter: string } | null> | undefined;

  async function belongToAgentDatacenter(datacenter: string, servers: RaftServers): Promise<boolean> {
    const question = { client, address, datacenter };
    ownPeers ??= readPeers(question);
    const peers = await ownPeers;
    if (peers.length === 0 || servers.length === 0 || areKnownToShareNoServer(peers, servers)) return false;
    agent ??= readAgentSelf(client, { address }).catch(nullIfExpected);
    if (((await agent)?.datacenter ?? datacenter) !== datacenter) return false;
    const ownServers = await readAnsweringServers(question);
    if (toServerIds(ownServers).length > 0 && toServerIds(servers).length > 0)
      return haveSameServer(ownServers, servers);
    // Separate networks can use the same raft addresses. But Consul refuses a datacenter that doesn't exist.
    return (await getJsonOrNull("/v1/status/leader?dc=snapkeep-routing-check")) !== null;
  }

  return {
    address,
    /** @returns the problem, or null if there is none or Snapkeep can't tell. */
    async detectProblem(datacenter: string, servers: RaftServers): Promise<string | null> {
      // Consul sorts datacenters by distance, so the agent's own comes first. Unlike `agent/self`, this needs no token.
      const [agentDatacenter] =
        names ??
        z
          .array(z.string())
          .catch([])
          .parse(await getJsonOrNull("/v1/catalog/datacenters"));
      if (
        agentDatacenter === undefined ||
        agentDatacenter === datacenter ||
        !(await belongToAgentDatacenter(agentDatacenter, servers))
      )
        return null;
      return `${address} answers requests for ${datacenter} with the servers of its own datacenter. ${misroutedText}`;
    },
  };
}
