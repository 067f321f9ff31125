import { z } from "zod";
import { type ConsulClient, parseAs } from "#core/engine/consul/index.ts";
import { compareNames } from "#core/kernel/compare-names.ts";
import type { ServerAnswer } from "#core/platform/clusters/contract.ts";
import { askServers } from "#core/platform/clusters/index.ts";
import { type Member, readMembers } from "#core/restore/new-servers/index.ts";
import type { ServerState } from "./contract.ts";

export type Peer = ServerState & { id: string; isVoter: boolean };

/** The servers of a datacenter without a leader. */
export type Quorum = {
  /** Empty if no server tells its raft configuration. */
  peers: readonly Peer[];
  /** The responses of the cluster's addresses. */
  answers: readonly ServerAnswer[];
  askedAt: string;
};

const raftServer = z.object({ ID: z.string(), Node: z.string(), Address: z.string(), Voter: z.boolean() });
export type RaftServer = z.infer<typeof raftServer>;
const askTimeoutMs = 3_000;

/** Asks every address of the cluster, and the raft configuration of the server that has applied the most. */
export async function readQuorum(client: ConsulClient, datacenter: string, nowMs: number): Promise<Quorum> {
  const { servers: answers, askedAt } = await askServers(client, datacenter, nowMs);
  const [best] = answers.filter((one) => one.answers).sort((a, b) => (b.index ?? 0) - (a.index ?? 0));
  if (best?.httpAddress == null) return { peers: [], answers, askedAt };
  const path = `/v1/operator/raft/configuration?dc=${encodeURIComponent(datacenter)}&stale`;
  const [raft, members] = await Promise.all([
    client
      .getJson(path, { address: best.httpAddress, timeoutMs: askTimeoutMs })
      .then((json) => parseAs(z.object({ Servers: z.array(raftServer) }), json, path).Servers)
      .catch(() => []),
    readMembers({ client, datacenter, token: undefined }).catch(() => null),
  ]);
  return { peers: peersOf(raft, answers, members ?? []), answers, askedAt };
}

/**
 * A server without a response of its own is only silent if gossip says so. Its HTTP address can be wrong or blocked
 * while it runs, and a `peers.json` without a running server splits the datacenter.
 */
export function peersOf(
  raft: readonly RaftServer[],
  answers: readonly ServerAnswer[],
  members: readonly Pick<Member, "id" | "isAlive">[],
): Peer[] {
  const failed = answers.filter((one) => !one.answers && one.httpAddress !== null);
  const peers = raft.map(({ ID: id, Node, Address, Voter: isVoter }): Peer => {
    const known = { id, isVoter, name: Node === "(unknown)" ? Address : Node, serverAddress: Address };
    const own = answers.find((one) => one.answers && one.serverAddress === Address);
    if (own !== undefined) return { ...own, ...known, state: "responds" };
    const onHost = failed.filter(({ httpAddress }) => hostOf(httpAddress ?? "") === hostOf(Address));
    const [asked] = onHost.length === 1 ? onHost : [];
    const isAlive = members.find((member) => member.id === id)?.isAlive;
    const base = { ...unasked, ...asked, ...known };
    if (isAlive === false)
      return { ...base, state: "silent", answerText: asked?.answerText ?? "failed in gossip" };
    if (isAlive === undefined) return { ...base, state: "unknown" };
    return onHost.length === 0
      ? { ...base, state: "responds", answerText: "alive in gossip" }
      : { ...base, state: "unknown", answerText: "no HTTP response, but alive in gossip" };
  });
  return peers.sort((a, b) => compareNames(a.name, b.name));
}

const unasked = {
  httpAddress: null,
  answers: false,
  answerText: "no response, and not in the gossip pool",
  index: null,
  knownLeader: null,
  lastContactMs: null,
};

const hostOf = (address: string): string =>
  address.replace(/^[a-z]+:\/\//i, "").replace(/(:\d+)?(\/.*)?$/, "");

/** The servers for the page: without a raft configuration, the cluster's addresses. */
export const serversOf = ({ peers, answers }: Quorum): ServerState[] =>
  peers.length > 0
    ? [...peers]
    : answers.map((one) => ({
        ...one,
        name: one.httpAddress ?? one.serverAddress ?? "",
        state: one.answers ? "responds" : one.httpAddress === null ? "unknown" : "silent",
      }));

/** The voters by their state, and how many of them elect a leader. */
export function votersOf({ peers }: Pick<Quorum, "peers">) {
  const all = peers.filter(({ isVoter }) => isVoter);
  const that = (state: Peer["state"]) => all.filter((one) => one.state === state);
  const needed = Math.floor(all.length / 2) + 1;
  return { all, responding: that("responds"), silent: that("silent"), unknown: that("unknown"), needed };
}
