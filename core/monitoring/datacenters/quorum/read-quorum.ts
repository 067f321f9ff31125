import { z } from "zod";
import {
  type ConsulClient,
  parseConsulResponse,
  readGossipMembers,
  type ServerStatus,
  statusTimeoutMs,
} from "#core/engine/consul/index.ts";
import { readServerStatuses } from "#core/platform/clusters/index.ts";
import { buildPeers, type Quorum, type RaftServer } from "./quorum.ts";

const raftConfiguration = z.object({
  Servers: z.array(z.object({ ID: z.string(), Node: z.string(), Address: z.string(), Voter: z.boolean() })),
});
type ServerMember = { id: string; name: string; address: string; isAlive: boolean };

/** Asks every address of the cluster, and then the server with the longest log about the others. */
export async function readQuorum(client: ConsulClient, datacenter: string, nowMs: number): Promise<Quorum> {
  const { servers: answers, askedAt } = await readServerStatuses(client, datacenter, nowMs);
  const [best] = answers
    .filter(({ status }) => status?.peers.length)
    .sort(
      (a, b) =>
        Number(a.isRestarted ?? false) - Number(b.isRestarted ?? false) || (b.index ?? 0) - (a.index ?? 0),
    );
  if (best?.httpAddress == null || best.status === undefined)
    return { peers: [], hasOnlyEmpty: answers.some(({ status }) => status !== undefined), answers, askedAt };
  const [configured, members] = await Promise.all([
    best.isRestarted ? null : readRaftServers(client, best.httpAddress, datacenter).catch(() => null),
    readServerMembers(client, best.httpAddress, datacenter).catch(() => []),
  ]);
  const namedServers = [
    ...members,
    ...answers.map(({ status }) => status?.server).filter((server) => server != null),
  ];
  return {
    peers: buildPeers(configured ?? toRaftServers(best.status, namedServers), answers, members),
    answers,
    askedAt,
  };
}

async function readRaftServers(
  client: ConsulClient,
  address: string,
  datacenter: string,
): Promise<RaftServer[]> {
  const path = `/v1/operator/raft/configuration?dc=${encodeURIComponent(datacenter)}&stale`;
  return parseConsulResponse(
    raftConfiguration,
    await client.getJson(path, { address, timeoutMs: statusTimeoutMs }),
    path,
  ).Servers;
}

async function readServerMembers(
  client: ConsulClient,
  address: string,
  datacenter: string,
): Promise<ServerMember[]> {
  // Without a leader, `consul force-leave` changes gossip, but the server keeps its vote.
  const query = { address, timeoutMs: statusTimeoutMs, onlyServers: true, includesLeft: true };
  const servers = await readGossipMembers(client, datacenter, query);
  // A former member can have the ID or the address of a live one, and the last one counts.
  return servers
    .toSorted((a, b) => Number(a.isAlive) - Number(b.isAlive))
    .map(({ id, name, raftAddress, isAlive }) => ({ id, name, address: raftAddress, isAlive }));
}

/** A restarted server only lists raft addresses. If nothing says which of them has responded, they are of no use. */
function toRaftServers(
  { peers }: ServerStatus,
  namedServers: readonly Omit<ServerMember, "isAlive">[],
): RaftServer[] {
  if (namedServers.length === 0) return [];
  return peers.map((address) => {
    const server = namedServers.findLast((candidate) => candidate.address === address);
    return { ID: server?.id ?? "", Node: server?.name ?? address, Address: address, Voter: true };
  });
}
