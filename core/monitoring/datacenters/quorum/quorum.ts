import { compareNames } from "#core/kernel/text/compare-names.ts";
import type { ServerAnswer } from "#core/platform/clusters/contract.ts";
import type { ServerState } from "../contract.ts";
import type { Survivor } from "../outages/survivors.ts";

type QuorumPeer = ServerState & {
  /** Empty if it is unknown. */
  id: string;
  isVoter: boolean;
  /** This proves nothing, because gossip takes up to a minute to notice a failure. */
  isOnlyInGossip?: true;
  /** Its host doesn't respond, and gossip doesn't know it. That is how a restarted server sees the lost ones. */
  seemsDown?: boolean;
};
export type RaftServer = { ID: string; Node: string; Address: string; Voter: boolean };

/** The servers of a datacenter without a leader. */
export type Quorum = {
  /** Empty if no server tells its raft configuration. */
  peers: readonly QuorumPeer[];
  /** Servers respond, but none of them has any raft peers. */
  hasOnlyEmpty?: boolean;
  /** The responses of the cluster's addresses. */
  answers: readonly ServerAnswer[];
  askedAt: string;
};

/**
 * A server without a response of its own is only silent if gossip says so. Its HTTP address can be wrong or blocked
 * while it runs, and a `peers.json` without a running server splits the datacenter.
 */
export function buildPeers(
  raft: readonly RaftServer[],
  answers: readonly ServerAnswer[],
  members: readonly { id: string; isAlive: boolean }[],
): QuorumPeer[] {
  const failed = answers.filter((answer) => !answer.answers && answer.httpAddress !== null);
  const peers = raft.map(({ ID: id, Node, Address, Voter: isVoter }): QuorumPeer => {
    const raftFields = { id, isVoter, name: Node === "(unknown)" ? Address : Node, serverAddress: Address };
    const ownAnswer = answers.find((answer) => answer.answers && answer.serverAddress === Address);
    if (ownAnswer !== undefined) return { ...ownAnswer, ...raftFields, state: "responds" };
    const onHost = failed.filter(
      ({ httpAddress }) => extractHost(httpAddress ?? "") === extractHost(Address),
    );
    const [failedAnswer] = onHost.length === 1 ? onHost : [];
    const isAlive = members.findLast((member) => member.id === id)?.isAlive;
    const base = { ...noAnswer, ...failedAnswer, ...raftFields };
    if (isAlive === false)
      return { ...base, state: "silent", answerText: failedAnswer?.answerText ?? "failed or left in gossip" };
    if (isAlive === undefined) return { ...base, state: "unknown", seemsDown: onHost.length > 0 };
    return onHost.length === 0
      ? { ...base, state: "unknown", answerText: "alive in gossip", isOnlyInGossip: true }
      : { ...base, state: "unknown", answerText: "no HTTP response, but alive in gossip" };
  });
  return peers.sort((a, b) => compareNames(a.name, b.name));
}

const noAnswer = {
  httpAddress: null,
  answers: false,
  answerText: "no response, and not in the gossip pool",
  index: null,
  knownLeader: null,
  lastContactMs: null,
};

const extractHost = (address: string): string =>
  address.replace(/^[a-z]+:\/\//i, "").replace(/(:\d+)?(\/.*)?$/, "");

/** The servers for the page: without a raft configuration, the cluster's addresses. */
export const toServerStates = ({ peers, answers }: Quorum): ServerState[] =>
  peers.length > 0
    ? [...peers]
    : answers.map((answer) => ({
        ...answer,
        name: answer.httpAddress ?? answer.serverAddress ?? "",
        state: answer.answers ? "responds" : answer.httpAddress === null ? "unknown" : "silent",
      }));

export const toPeerNames = (peers: readonly QuorumPeer[]): string[] => peers.map(({ name }) => name);

/** The voters by their state, and how many of them elect a leader. */
export function groupVotersByState({ peers }: Pick<Quorum, "peers">) {
  const voters = peers.filter(({ isVoter }) => isVoter);
  const filterByState = (state: QuorumPeer["state"]) =>
    voters.filter((peer) => peer.state === state && !peer.isOnlyInGossip);
  const responding = filterByState("responds");
  const silent = filterByState("silent");
  const unknown = filterByState("unknown");
  const inGossip = voters.filter(({ isOnlyInGossip }) => isOnlyInGossip);
  const needed = Math.floor(voters.length / 2) + 1;
  return {
    allVoters: voters,
    responding,
    inGossip,
    silent,
    unknown,
    needed,
    isQuorumLost: voters.length - silent.length < needed,
  };
}

/** Whether every server that responds was restarted, so that none gives a snapshot. */
export function hasOnlyRestartedServers(quorum: Quorum | null): boolean {
  const running = quorum?.answers.filter(({ answers }) => answers) ?? [];
  return running.length > 0 && running.every(({ isRestarted }) => isRestarted);
}

/** The servers that run, or may. An index only counts while its server has no leader. */
export function listSurvivors(quorum: Quorum): Survivor[] {
  const { allVoters, responding, inGossip, silent, unknown } = groupVotersByState(quorum);
  // A client agent forwards to any server, so its snapshots only say something about the last one that is left.
  const agent = quorum.answers.find(({ answers, isRestarted }) => answers && !isRestarted);
  const forwarder = allVoters.length - silent.length === 1 ? (agent?.httpAddress ?? null) : null;
  return [
    ...responding.map(({ id, httpAddress, index, knownLeader }) => ({
      id,
      httpAddress,
      index: knownLeader ? null : index,
    })),
    ...inGossip.map(({ id }) => ({ id, httpAddress: forwarder, index: null })),
    ...unknown
      .filter(({ seemsDown }) => !seemsDown)
      .map(({ id }) => ({ id, httpAddress: null, index: null })),
  ];
}
