import { isOlder, parseConsulVersion } from "#core/kernel/consul-version.ts";
import { allOf, anyOf, countOf } from "#core/kernel/words.ts";
import type { DatacenterHealth } from "#core/platform/clusters/contract.ts";
import { environmentClusterId } from "#core/platform/clusters/names.ts";
import type { DatacenterAction, OutageStep } from "./contract.ts";
import { type Peer, type Quorum, votersOf } from "./quorum.ts";

type Health = Pick<DatacenterHealth, "clusterId" | "consulVersion" | "isListed" | "state">;
type Voters = ReturnType<typeof votersOf>;

export const takeStale: DatacenterAction = { kind: "take", label: "Take stale snapshot…", mode: "stale" };
const plain = { code: null, action: null };
const namesOf = (peers: readonly Peer[]): string[] => peers.map(({ name }) => name);

/**
 * What to do without a leader, the step that loses the least first. `steps.integration.test.ts` follows these texts
 * with real servers.
 * @param quorum null: the servers haven't been asked yet
 * @param restore the button for new servers, if Snapkeep has taken a good snapshot
 */
export function stepsOf(
  health: Health,
  quorum: Quorum | null,
  restore: DatacenterAction | null = null,
): OutageStep[] {
  if (health.state === "unreachable" && health.isListed) return [startAny, newServersStep(health, restore)];
  if (health.state !== "no_leader") return [];
  const voters = votersOf(quorum ?? { peers: [] });
  const repairs = quorumSteps(voters, quorum !== null).map((step) => withDropWarning(step, health));
  return [staleStep(voters), ...repairs, newServersStep(health, restore)];
}

/** While it applies peers.json, a recent Consul can't assign virtual IPs, and skips the log entries that need one. */
function withDropWarning(step: OutageStep, { consulVersion }: Health): OutageStep {
  const version = parseConsulVersion(consulVersion);
  if (step.name !== "peers" || (version !== null && isOlder(version, [1, 22, 0]))) return step;
  const before =
    "Take the stale snapshot first: since Consul 1.22, this step can drop config entries and sidecars of the service mesh.";
  const after = "Afterwards, compare the stale snapshot with the datacenter, and restore what differs.";
  return { ...step, text: `${before} ${step.text} ${after}` };
}

const startAny: OutageStep = {
  name: "start",
  title: "Start the servers that are down",
  text: "Keep their data folders. If they are running, check the network and the cluster's addresses.",
  code: "sudo systemctl start consul",
  action: null,
};

function staleStep({ responding }: Voters): OutageStep {
  const who = responding.length === 0 ? "a server" : anyOf(namesOf(responding));
  const text = `This saves the current data of ${who} before you change anything.`;
  return { ...plain, name: "stale", title: "Take a stale snapshot", text, action: takeStale };
}

function quorumSteps(voters: Voters, wasAsked: boolean): OutageStep[] {
  const { all, responding, silent, unknown, needed } = voters;
  if (all.length === 0) {
    const why = wasAsked
      ? "No server returned its raft configuration. Reading it needs operator:read."
      : "Snapkeep hasn't asked the servers yet.";
    return [startAny, withoutFile(why)];
  }
  if (responding.length >= needed) {
    const text = `Enough servers are responding, so the election should only take seconds. If it takes longer, read the logs of ${allOf(namesOf(responding))}, and check their disks and the network between them.`;
    return [{ ...plain, name: "wait", title: "Wait for the election", text }];
  }
  const down = [...silent, ...unknown];
  const missing = needed - responding.length;
  const title =
    missing === down.length
      ? `Start ${allOf(namesOf(down))}`
      : `Start ${missing === 1 ? anyOf(namesOf(down)) : `${missing} of ${allOf(namesOf(down))}`}`;
  const text = `Quorum needs ${countOf(missing, "more server")}. If you keep the data folders, no committed write is lost.`;
  return [{ ...startAny, title, text }, peersStep(voters)];
}

const withoutFile = (why: string): OutageStep => ({
  ...plain,
  name: "peers",
  title: "If they are gone for good, use peers.json",
  text: `${why} Snapkeep can't fill in the file, because a wrong one splits the datacenter. Follow the disaster recovery guide.`,
});

function peersStep({ responding, silent, unknown }: Voters): OutageStep {
  if (unknown.length > 0) return withoutFile(`The state of ${allOf(namesOf(unknown))} is unknown.`);
  if (responding.length === 0) return withoutFile("No voting server is responding.");
  // Before raft protocol 3, the ID is the address, and the file has another format.
  if (responding.some(({ id, serverAddress }) => id === serverAddress))
    return withoutFile("The servers use a raft protocol before version 3.");
  const [left, gone] = [allOf(namesOf(responding)), allOf(namesOf(silent))];
  const how =
    responding.length === 1
      ? "in its data folder, readable for Consul's user, and start it again"
      : "in the data folder of each, readable for Consul's user, and start them again";
  const file = responding.map(({ id, serverAddress }) => ({ id, address: serverAddress, non_voter: false }));
  return {
    name: "peers",
    title: `If ${gone} ${silent.length === 1 ? "is" : "are"} gone for good, use peers.json`,
    text: `Writes that never reached ${left} are lost. Make sure that ${gone} can't start again. Stop ${left}, save this as raft/peers.json ${how}. Then add servers with empty data folders.`,
    code: JSON.stringify(file, null, 2),
    action: null,
  };
}

function newServersStep({ clusterId, consulVersion }: Health, restore: DatacenterAction | null): OutageStep {
  const consul = consulVersion === null ? "the same version of Consul" : `Consul ${consulVersion}`;
  const connect =
    clusterId === environmentClusterId
      ? " If their address is new, restart Snapkeep with it in CONSUL_HTTP_ADDR."
      : "";
  const upload = restore === null ? " Then pick a snapshot or upload one, and restore everything." : "";
  return {
    name: "new_servers",
    title: "If that fails, restore onto new servers",
    text: `Writes after the snapshot are lost. Stop the old servers. Start ${consul} with empty data folders; the old node names are fine.${connect}${upload}`,
    code: null,
    action: restore,
  };
}
