import { z } from "zod";
import { isAppError } from "#core/kernel/errors.ts";
import type { ConsulJsonResponse } from "../client-types.ts";
import { hasConsulErrorText } from "../errors/consul-texts.ts";

/** Sends a GET to one address, with a timeout of a few seconds. */
export type AddressQuery = (path: string) => Promise<ConsulJsonResponse>;
export const statusTimeoutMs = 3_000;

/** What one address says about a datacenter. A client agent forwards the questions to any server. */
export type ServerStatus = {
  /** The raft addresses of all servers. A new server has none. */
  peers: string[];
  hasLeader: boolean;
  /** Only if the address is that of a server in this datacenter, and if the token can read `agent/self` there. */
  server: { id: string; name: string; address: string; index: number | null } | null;
  /** It has its data on disk, but loads its raft log only once there is a leader. Until then, it gives no snapshot. */
  isRestarted: boolean;
  lastContactMs: number | null;
};

export const restartedText =
  "This server has peers but no leader, and seems to have been restarted. It loads its data and ACL tokens only after an election, and gives no snapshot until then. Keep its data folder, and restore quorum.";

const agentSelf = z.object({
  Config: z.object({ Datacenter: z.string(), NodeID: z.string(), NodeName: z.string() }),
  Member: z.object({ Addr: z.string(), Tags: z.object({ port: z.string().optional() }) }),
  Stats: z.object({ raft: z.record(z.string(), z.string()).nullish() }),
});
type AgentSelf = z.infer<typeof agentSelf>;

/** These two endpoints need neither a token nor a leader. @param query such as `?dc=dc1` */
export async function readRaftStatus(
  queryAddress: AddressQuery,
  query: string,
): Promise<Pick<ServerStatus, "peers" | "hasLeader">> {
  const [peers, leader] = await Promise.all([
    queryAddress(`/v1/status/peers${query}`),
    queryAddress(`/v1/status/leader${query}`),
  ]);
  return { peers: z.array(z.string()).catch([]).parse(peers.json), hasLeader: leader.json !== "" };
}

/** @throws AppError if no server runs behind the address. */
export async function readServerStatus(
  queryAddress: AddressQuery,
  datacenter: string,
): Promise<ServerStatus> {
  const query = `?dc=${encodeURIComponent(datacenter)}`;
  const staleRead = queryAddress(`/v1/catalog/service/consul${query}&stale`).then(
    ({ lastContactMs }) => ({ lastContactMs, needsLeader: false }),
    (error: unknown) => ({ lastContactMs: null, needsLeader: isWaitingForLeader(error) }),
  );
  const self = await queryAddress("/v1/agent/self").then(
    ({ json }) => agentSelf.safeParse(json).data,
    () => undefined,
  );
  // After the index, so that an index from after an election never comes with `hasLeader: false`.
  const { peers, hasLeader } = await readRaftStatus(queryAddress, query);
  const raft = self?.Config.Datacenter === datacenter ? self.Stats.raft : null;
  // Raft doesn't store its commit index, and learns it from the next leader.
  const isUnloaded = raft ? raft.commit_index === "0" : (await staleRead).needsLeader;
  return {
    peers,
    hasLeader,
    server: self && raft ? toServer(self) : null,
    isRestarted: peers.length > 0 && !hasLeader && isUnloaded,
    lastContactMs: isUnloaded ? null : (await staleRead).lastContactMs,
  };
}

/** A server that hasn't heard from a leader since its start holds back even a stale read, for seven seconds. */
const isWaitingForLeader = (error: unknown): boolean =>
  isAppError(error) &&
  (error.code === "consul_unreachable" ||
    error.code === "consul_no_leader" ||
    hasConsulErrorText("notBootstrapped", error));

function toServer({ Config, Member, Stats: { raft } }: AgentSelf): ServerStatus["server"] {
  // Unlike these two, `applied_index` falls with a restart.
  const index = Math.max(Number(raft?.last_log_index), Number(raft?.last_snapshot_index));
  return {
    id: Config.NodeID,
    name: Config.NodeName,
    address: formatMemberRaftAddress(Member),
    index: Number.isSafeInteger(index) ? index : null,
  };
}

/** The address of a server in the gossip pool, as raft writes it. */
export const formatMemberRaftAddress = ({ Addr, Tags }: { Addr: string; Tags: { port?: string } }): string =>
  `${Addr.includes(":") ? `[${Addr}]` : Addr}:${Tags.port}`;
