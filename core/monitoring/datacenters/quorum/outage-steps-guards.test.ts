import { expect, it } from "vitest";
import type { ServerAnswer } from "#core/platform/clusters/contract.ts";
import type { RaftSnapshot } from "../outages/survivors.ts";
import type { OutageSituation } from "../status/situation.ts";
import { buildOutageSteps } from "./outage-steps.ts";
import { buildPeers, groupVotersByState, type RaftServer, toServerStates } from "./quorum.ts";

const health = {
  clusterId: "c-1",
  consulVersion: "1.21.3",
  isListed: true,
  problem: null,
  since: "2026-07-23T03:00:00Z",
  state: "no_leader",
} as const;
const raft = (count: number): RaftServer[] =>
  Array.from({ length: count }, (_, at) => ({
    ID: `id-${at + 1}`,
    Node: `consul-${at + 1}`,
    Address: `10.0.0.${at + 1}:8300`,
    Voter: true,
  }));
const asked = (number: number, answers: boolean): ServerAnswer => ({
  httpAddress: `https://10.0.0.${number}:8501`,
  answers,
  answerText: answers ? "yes" : "refused",
  serverAddress: answers ? `10.0.0.${number}:8300` : null,
  index: null,
  knownLeader: null,
  lastContactMs: null,
});
const gossip = (...states: boolean[]) => states.map((isAlive, at) => ({ id: `id-${at + 1}`, isAlive }));
const buildQuorum = (...[servers, answers, members]: Parameters<typeof buildPeers>) => ({
  peers: buildPeers(servers, answers, members),
  answers,
  askedAt: "",
});
const buildSteps = (change: Partial<OutageSituation>) =>
  buildOutageSteps({ health, quorum: null, nowMs: 0, ...change });
const steps = (...given: Parameters<typeof buildPeers>) => buildSteps({ quorum: buildQuorum(...given) });
const findPeersFile = (all: ReturnType<typeof steps>) =>
  all.find(({ name }) => name === "peers")?.code ?? null;
const oneOfThree = [asked(1, true), asked(2, false), asked(3, false)];

it.each<[string, Parameters<typeof buildPeers>]>([
  ["a server without an HTTP response is alive in gossip", [raft(3), oneOfThree, gossip(true, true, false)]],
  ["gossip doesn't know a server", [raft(3), oneOfThree, gossip(true, false)]],
  ["the token can't read the members", [raft(3), oneOfThree, []]],
  ["the raft configuration is unknown", [[], oneOfThree, gossip(true, false, false)]],
  ["enough servers respond", [raft(3), [asked(1, true), asked(2, true)], gossip(true, true, false)]],
  ["gossip has noticed only one of two failures", [raft(3), [asked(1, true)], gossip(true, true, false)]],
  ["no server responds", [raft(3), [], gossip(false, false, false)]],
  [
    "the servers use raft protocol 2",
    [
      raft(3).map((one) => ({ ...one, ID: one.Address })),
      oneOfThree,
      raft(3).map(({ Address }) => ({ id: Address, isAlive: false })),
    ],
  ],
])("fills no peers.json if %s", (_, given) => {
  expect(findPeersFile(steps(...given))).toBeNull();
});

it("lists every running server in peers.json, also one whose HTTP address Snapkeep doesn't have", () => {
  const all = steps(raft(5), [asked(1, true)], gossip(true, true, false, false, false));
  expect(JSON.parse(findPeersFile(all) ?? "")).toEqual([
    { id: "id-1", address: "10.0.0.1:8300", non_voter: false },
    { id: "id-2", address: "10.0.0.2:8300", non_voter: false },
  ]);
  expect(all[1]?.title).toBe("Start consul-3, consul-4 or consul-5");
  expect(all[2]?.text).toContain(
    "Stop consul-1 and consul-2, save this as raft/peers.json in the data folder of each",
  );
});

it.each([
  ["1.21.3", false],
  ["1.22.0", true],
  ["2.1.0-dev", true],
  [null, true],
])("decides whether to warn that peers.json drops config entries in Consul %s", (consulVersion, warns) => {
  const peers = buildPeers(raft(3), oneOfThree, gossip(true, false, false));
  for (const quorum of [null, { peers, answers: oneOfThree, askedAt: "" }]) {
    const step = buildSteps({ health: { ...health, consulVersion }, quorum }).find(
      ({ name }) => name === "peers",
    );
    expect(step?.text.includes("can drop config entries")).toBe(warns);
  }
});

it("says how the cluster of CONSUL_HTTP_ADDR gets a new address, and offers no restore without a snapshot", () => {
  expect(buildSteps({ health: { ...health, clusterId: "c-environment" } }).at(-1)).toMatchObject({
    text: expect.stringContaining("restart Snapkeep with it in CONSUL_HTTP_ADDR"),
    action: null,
  });
});

const withoutAddress = { ...asked(1, false), httpAddress: null, serverAddress: "10.0.0.1:8300" };

it.each<[string, string, ServerAnswer[], boolean[]]>([
  ["answers", "responds", [asked(1, true)], []],
  ["is only known as a peer", "unknown", [withoutAddress], []],
  ["is alive in gossip, but refuses HTTP", "unknown", [asked(1, false)], [true]],
  ["is alive in gossip, while another host refuses HTTP", "unknown", [asked(2, false)], [true]],
  [
    "is alive in gossip, beside a client agent",
    "unknown",
    [{ ...asked(1, true), serverAddress: null }],
    [true],
  ],
])("a server that %s has the state %s", (_, state, answers, alive) => {
  expect(buildPeers(raft(1), answers, gossip(...alive))).toMatchObject([{ state }]);
});

it("a server gets neither of two failed addresses on its host", () => {
  const answers = [asked(1, false), { ...asked(1, false), httpAddress: "https://10.0.0.1:9501" }];
  expect(buildPeers(raft(1), answers, gossip(false))).toMatchObject([{ httpAddress: null }]);
});

it.each([
  ["answers", "responds", asked(1, true)],
  ["refuses", "silent", asked(1, false)],
  ["wasn't asked", "unknown", withoutAddress],
])("without a raft configuration, a server that %s has the state %s", (_, state, answer) => {
  expect(toServerStates({ peers: [], answers: [answer], askedAt: "" })).toMatchObject([{ state }]);
});

it.each([
  [4, 3],
  [3, 2],
])("if %i of four servers vote, quorum needs %i", (voters, needed) => {
  const servers = raft(4).map((one, at) => ({ ...one, Voter: at < voters }));
  expect(groupVotersByState({ peers: buildPeers(servers, [], []) }).needed).toBe(needed);
});

const restarted = { ...asked(1, true), isRestarted: true };
const clientAgent = { ...asked(9, true), serverAddress: null };
const expired = { ...asked(2, false), answerText: "the server's certificate has expired" };

it.each<[string, ServerAnswer[], string]>([
  ["two servers respond", [asked(1, true), asked(2, true)], "stale wait"],
  ["only gossip shows that the second server is alive", [asked(1, true)], "stale start peers"],
  ["the only survivor was restarted", [restarted], "copy start peers"],
  ["one of two was restarted", [restarted, asked(2, true)], "stale wait"],
  ["a certificate has expired", [asked(1, true), expired], "certificate stale start peers"],
])("chooses the steps if %s", (_, answers, names) => {
  const chosen = steps(raft(3), answers, gossip(true, true, false));
  expect(chosen.map(({ name }) => name).join(" ")).toBe(`${names} new_servers`);
});

const good = {
  id: "s-1",
  takenAt: "2026-07-23T02:32:00Z",
  raftIndex: 100,
  serverIds: [],
  takenFrom: null,
};
const atIndex = (number: number, index: number | null): ServerAnswer => ({ ...asked(number, true), index });

it.each<[string, ServerAnswer[], number, RegExp]>([
  [
    "all are behind",
    [atIndex(1, 99), atIndex(2, 90)],
    2,
    /Every remaining server .+ restore the lost writes/,
  ],
  ["one is current", [atIndex(1, 99), atIndex(2, 100)], 2, /^From here, a network partition [^.]+\.\n/],
  ["the index of one is unknown", [atIndex(1, 99), atIndex(2, null)], 2, /may be behind .+ offers that/],
  ["a client agent got a stale snapshot from the only one", [clientAgent], 1, /Every remaining server/],
  ["it got one from either of two", [clientAgent], 2, /may be behind/],
])(
  "says whether peers.json loses the writes of a snapshot if, of the survivors, %s",
  (_, answers, alive, text) => {
    const stale = [{ ...good, id: "s-2", raftIndex: 95, takenFrom: clientAgent.httpAddress }];
    const quorum = buildQuorum(raft(5), answers, gossip(true, alive === 2, false, false, false));
    const step = buildSteps({ quorum, outage: { good, stale, survivors: [] } }).find(
      ({ name }) => name === "peers",
    );
    expect(step?.text).toMatch(text);
    expect(JSON.parse(step?.code ?? "")).toHaveLength(alive);
  },
);

it.each([
  ["refuse connections", oneOfThree.slice(1), "restore the lost writes"],
  ["can't be asked", [], "offers that snapshot if writes may have been lost"],
])("advises on a server that is behind if the others aren't in gossip, and %s", (_, others, advice) => {
  const quorum = buildQuorum(raft(3), [atIndex(1, 99), ...others], gossip(true));
  expect(buildSteps({ quorum, outage: { good, stale: [], survivors: [] } })[2]?.text).toContain(advice);
});

const saved = { ...good, takenAt: "2026-07-23T03:01:00Z", takenFrom: asked(1, true).httpAddress };

it.each<[string, ServerAnswer[], RaftSnapshot, boolean]>([
  ["is from the only survivor", [atIndex(1, 101)], saved, false],
  ["is from an earlier outage", [atIndex(1, 101)], { ...saved, takenAt: "2026-07-23T02:59:00Z" }, true],
  ["has the index of a second survivor", [atIndex(1, 100), atIndex(2, 100)], saved, false],
  ["is behind a second survivor", [atIndex(1, 100), atIndex(2, 101)], saved, true],
  ["may be behind a second survivor", [atIndex(1, 100), atIndex(2, null)], saved, true],
  ["can't be compared with any server", [], saved, true],
])("decides whether to ask for another stale snapshot if one %s", (_, answers, stale, asks) => {
  const quorum = buildQuorum(raft(5), answers, []);
  const [step] = buildSteps({ quorum, outage: { good, stale: [stale], survivors: [] } });
  expect([step?.name, step?.action !== null]).toEqual(["stale", asks]);
});

it("never advises restoring from the stale snapshot of a server that is behind", () => {
  const quorum = buildQuorum(raft(3), [atIndex(1, 99)], gossip(true, false, false));
  const outage = { good, stale: [], survivors: [] };
  const step = buildSteps({ health: { ...health, consulVersion: "2.1.0" }, quorum, outage })[2];
  expect(step?.text).toContain("restore the lost writes");
  expect(step?.text).not.toContain("stale snapshot");
});

it("doesn't blame the token if only an empty server responds", () => {
  const quorum = { ...buildQuorum([], oneOfThree, []), hasOnlyEmpty: true };
  expect(buildSteps({ quorum }).find(({ name }) => name === "peers")?.text).toContain("empty data folder");
});
