import { isCertificateExpiryMessage } from "#core/kernel/network/tls-faults.ts";
import { formatAndList, formatCountWithNoun, formatOrList } from "#core/kernel/text/format-text.ts";
import type { ServerAnswer } from "#core/platform/clusters/contract.ts";
import { environmentClusterId } from "#core/platform/clusters/names.ts";
import type { DatacenterAction, OutageStep } from "../contract.ts";
import { joinSentences } from "../phrase.ts";
import { describeNewerStale } from "../status/rebuilt.ts";
import type { OutageSituation } from "../status/situation.ts";
import { formatStatusTime } from "../status/status-rule.ts";
import { buildPeersJsonStep } from "./peers-step.ts";
import { groupVotersByState, hasOnlyRestartedServers, toPeerNames } from "./quorum.ts";

type Voters = ReturnType<typeof groupVotersByState>;

export const takeStaleSnapshotAction: DatacenterAction = {
  kind: "take",
  label: "Take stale snapshot…",
  mode: "stale",
};
const noCodeOrAction = { code: null, action: null };
/** Go's error text if a certificate between an agent and the servers has expired. */
const expiredCertificate = /certificate has expired|expired certificate/i;

/**
 * What to do without a leader, the step that loses the least first. `outage-steps.integration.test.ts` follows these texts
 * with real servers.
 * @param restore the button for new servers, if Snapkeep has a snapshot for them
 */
export function buildOutageSteps(
  situation: OutageSituation,
  restore: DatacenterAction | null = null,
): OutageStep[] {
  const { health, quorum } = situation;
  const problems = [health.problem ?? "", ...(quorum?.answers.map(({ answerText }) => answerText) ?? [])];
  const first = problems.some(
    (problem) => isCertificateExpiryMessage(problem) || expiredCertificate.test(problem),
  )
    ? [renewCertificateStep]
    : [];
  const last = buildNewServersStep(situation, restore);
  if (health.state === "unreachable" && health.isListed) return [...first, startServersStep, last];
  if (health.state !== "no_leader") return [];
  const voters = groupVotersByState(quorum ?? { peers: [] });
  const save = hasOnlyRestartedServers(quorum) ? copyFoldersStep : buildStaleSnapshotStep(voters, situation);
  const repairs =
    voters.responding.length >= voters.needed
      ? [buildWaitForElectionStep(voters)]
      : [buildStartServersStep(voters), buildPeersJsonStep(situation)];
  return [...first, save, ...repairs, last];
}

const renewCertificateStep: OutageStep = {
  ...noCodeOrAction,
  name: "certificate",
  title: "Renew the expired certificate",
  text: "The servers may be running with all their data. If it is an agent's certificate, replace its files and run consul reload, which needs no restart. If it is Snapkeep's client certificate, set a new one for the cluster.",
};

const copyFoldersStep: OutageStep = {
  ...noCodeOrAction,
  name: "copy",
  title: "Copy the data folders of the remaining servers",
  text: "A restarted server has its data, but gives no snapshot until there is a leader. Copy its data folder before you change anything. The copy may have writes that no snapshot has, and you can create an archive from it.",
  action: {
    kind: "link",
    label: "An archive from a data folder",
    href: "/manual/dead-server",
  },
};

const startServersStep: OutageStep = {
  name: "start",
  title: "Start the servers that are down",
  text: "Keep their data folders. If they are running, check the network and the cluster's addresses.",
  code: "sudo systemctl start consul",
  action: null,
};

/** A stale snapshot that makes another one pointless: without a leader, a server's data doesn't change. */
function findSavedStaleSnapshot({
  health,
  quorum,
  outage,
}: OutageSituation): { takenAt: string } | undefined {
  const sources = quorum?.answers.filter(({ answers, isRestarted }) => answers && !isRestarted) ?? [];
  const stale = outage?.stale.filter(({ takenAt }) => health.since !== null && takenAt >= health.since) ?? [];
  const isSaved = ({ httpAddress, index }: ServerAnswer): boolean =>
    stale.some(
      ({ takenFrom, raftIndex }) =>
        (takenFrom !== null && takenFrom === httpAddress) || (index !== null && raftIndex >= index),
    );
  return sources.length > 0 && sources.every(isSaved) ? stale[0] : undefined;
}

function buildStaleSnapshotStep({ responding }: Voters, situation: OutageSituation): OutageStep {
  const saved = findSavedStaleSnapshot(situation);
  if (saved !== undefined)
    return {
      ...noCodeOrAction,
      name: "stale",
      title: "A stale snapshot is saved",
      text: `The ${formatStatusTime(saved.takenAt, situation)} snapshot was taken during this outage, so go on with the next step.`,
    };
  const sources = responding.filter(({ isRestarted }) => !isRestarted);
  const who = sources.length === 0 ? "a server" : formatOrList(toPeerNames(sources));
  const text = `Take a stale snapshot first, to save the current data of ${who}. After a restart, a server gives no snapshot until there is a leader.`;
  return {
    ...noCodeOrAction,
    name: "stale",
    title: "Don't restart the remaining servers yet",
    text,
    action: takeStaleSnapshotAction,
  };
}

function buildWaitForElectionStep({ responding }: Voters): OutageStep {
  const text = `Enough servers are responding, so the election should only take seconds. If it takes longer, read the logs of ${formatAndList(toPeerNames(responding))}, and check their disks and the network between them.`;
  return { ...noCodeOrAction, name: "wait", title: "Wait for the election", text };
}

function buildStartServersStep({
  allVoters,
  responding,
  inGossip,
  silent,
  unknown,
  needed,
}: Voters): OutageStep {
  if (allVoters.length === 0) return startServersStep;
  const missing = needed - responding.length - inGossip.length;
  if (missing <= 0) {
    const text = `Check ${formatAndList(toPeerNames([...silent, ...unknown, ...inGossip]))}. Gossip can take a minute to notice that a server has failed. Keep the data folders. If the servers are running, read their logs, and check the network between them.`;
    return { ...startServersStep, text };
  }
  const down = toPeerNames([...silent, ...unknown]);
  const which =
    missing === down.length
      ? formatAndList(down)
      : missing === 1
        ? formatOrList(down)
        : `${missing} of ${formatAndList(down)}`;
  const text = `Quorum needs ${formatCountWithNoun(missing, "more server")}. If you keep the data folders, no committed write is lost.`;
  return { ...startServersStep, title: `Start ${which}`, text };
}

function buildNewServersStep(situation: OutageSituation, restore: DatacenterAction | null): OutageStep {
  const { clusterId, consulVersion } = situation.health;
  const consul = consulVersion === null ? "the same version of Consul" : `Consul ${consulVersion}`;
  const connect =
    clusterId === environmentClusterId
      ? " If their address is new, restart Snapkeep with it in CONSUL_HTTP_ADDR."
      : "";
  const upload = restore === null ? " Then pick a snapshot or upload one, and restore everything." : "";
  return {
    name: "new_servers",
    title: "If that fails, restore onto new servers",
    text: joinSentences(
      describeNewerStale(situation),
      `Writes after the snapshot are lost. Stop the old servers. Start ${consul} with empty data folders; the old node names are fine.${connect}${upload}`,
    ),
    code: null,
    action: restore,
  };
}
