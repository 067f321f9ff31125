import { z } from "zod";
import {
  type ConsulClient,
  readAutopilot,
  readGossipMembers,
  statusTimeoutMs,
} from "#core/engine/consul/index.ts";
import { extractServers, type RaftServers } from "#core/kernel/consul/consul-servers.ts";
import { nullIfExpected } from "#core/kernel/errors.ts";

/** Without a token or an address, the client uses its own. */
type ServerQuestion = {
  client: ConsulClient;
  datacenter: string;
  token?: string;
  address?: string;
};

export const toServersFromAutopilot = (health: {
  Servers: readonly { ID: string; Address: string }[];
}): RaftServers =>
  extractServers({ servers: health.Servers.map(({ ID, Address }) => ({ id: ID, address: Address })) });

export const countVoters = (health: { Servers: readonly { Voter?: boolean }[] }): number =>
  health.Servers.filter(({ Voter }) => Voter !== false).length;

/**
 * The servers that answer now. Autopilot needs operator:read, and knows none right after an election. The agent's members
 * then name them, and without node:read, only their raft addresses are known.
 * @returns an empty list if Consul can't tell.
 */
export async function readAnsweringServers(question: ServerQuestion): Promise<RaftServers> {
  const { client, datacenter, token, address } = question;
  const options = { address, timeoutMs: statusTimeoutMs };
  const health = await readAutopilot(client, datacenter, token, options).catch(nullIfExpected);
  if (health !== null && health.Servers.length > 0) return toServersFromAutopilot(health);
  const memberQuery = { ...options, token, onlyServers: true, triesAllAddresses: true };
  const [members, peers] = await Promise.all([
    readGossipMembers(client, datacenter, memberQuery).catch(nullIfExpected),
    readPeers(question),
  ]);
  return members?.length ? members.map(({ id, raftAddress }) => ({ id, address: raftAddress })) : peers;
}

const readStatus = (
  name: "leader" | "peers",
  { client, datacenter, address }: ServerQuestion,
): Promise<unknown> =>
  client
    .getJson(`/v1/status/${name}?dc=${encodeURIComponent(datacenter)}`, {
      address,
      timeoutMs: statusTimeoutMs,
    })
    .catch(nullIfExpected);

/** The servers without their IDs. This needs neither a token nor a leader. */
export async function readPeers(question: ServerQuestion): Promise<RaftServers> {
  const addresses = z
    .array(z.string())
    .catch([])
    .parse(await readStatus("peers", question));
  return addresses.map((address) => ({ id: "", address }));
}

/** For comparing two addresses. A server that was removed still lists its old peers, so only those with a leader count. */
export async function readServersIfLeaderExists(
  client: ConsulClient,
  datacenter: string,
  address: string,
): Promise<RaftServers> {
  const question = { client, datacenter, address };
  return (await readStatus("leader", question)) ? readAnsweringServers(question) : [];
}
