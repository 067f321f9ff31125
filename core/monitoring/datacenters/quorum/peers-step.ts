import { formatAndList, formatCount } from "#core/kernel/text/format-text.ts";
import type { OutageStep } from "../contract.ts";
import {
  judgeSurvivors,
  mayDropConfigEntries,
  mergeWithEarlierSighting,
  pickMostAdvancedSnapshot,
} from "../outages/survivors.ts";
import { joinSentences } from "../phrase.ts";
import type { OutageSituation } from "../status/situation.ts";
import { formatStatusTime } from "../status/status-rule.ts";
import {
  groupVotersByState,
  hasOnlyRestartedServers,
  listSurvivors,
  type Quorum,
  toPeerNames,
} from "./quorum.ts";

const partitionText = "From here, a network partition looks the same, so check the hosts themselves.";

/** The step that gives the remaining servers a quorum of their own. */
export function buildPeersJsonStep(situation: OutageSituation): OutageStep {
  const { title, text, code } = buildPeersInstructions(situation.quorum);
  const { warning, action, isBehind } = buildBehindWarning(situation);
  // Restoring from the stale snapshot of a server that is behind would bring its old values back.
  const paragraphs = [
    joinSentences(partitionText, warning),
    isBehind ? "" : buildDroppedEntriesWarning(situation),
    text,
  ];
  return { name: "peers", title, text: paragraphs.filter((part) => part !== "").join("\n"), code, action };
}

function explainNoPeersFile(quorum: Quorum | null): string | null {
  if (quorum === null) return "Snapkeep hasn't asked the servers yet.";
  const { allVoters, responding, inGossip, unknown, isQuorumLost } = groupVotersByState(quorum);
  const remaining = [...responding, ...inGossip];
  if (quorum.hasOnlyEmpty)
    return "The servers that respond have no raft peers, as with an empty data folder. Only a server with its old data can use peers.json.";
  if (allVoters.length === 0)
    return hasOnlyRestartedServers(quorum)
      ? "A restarted server doesn't return its raft configuration."
      : joinSentences(
          "No server returned its raft configuration.",
          quorum.answers.some(({ answers }) => answers) ? "Reading it needs operator:read." : "",
        );
  if (unknown.length > 0) return `The state of ${formatAndList(toPeerNames(unknown))} is unknown.`;
  if (!isQuorumLost) return "Enough servers for a quorum may still be running.";
  if (remaining.length === 0) return "No voting server is responding.";
  // Before raft protocol 3, the ID is the address, and the file has another format.
  const isOldProtocol = remaining.some(({ id, serverAddress }) => id === serverAddress);
  return isOldProtocol ? "The servers use a raft protocol before version 3." : null;
}

function buildPeersInstructions(quorum: Quorum | null): Pick<OutageStep, "title" | "text" | "code"> {
  const why = explainNoPeersFile(quorum);
  if (quorum === null || why !== null)
    return {
      title: "If they are gone for good, use peers.json",
      text: `${why} Snapkeep can't fill in the file, because a wrong one splits the datacenter. Follow the disaster recovery guide. Each server's ID is in the node-id file in its data folder.`,
      code: null,
    };
  const { allVoters, silent } = groupVotersByState(quorum);
  const remaining = allVoters.filter((peer) => !silent.includes(peer));
  const left = formatAndList(toPeerNames(remaining));
  const gone = formatAndList(toPeerNames(silent));
  const how =
    remaining.length === 1
      ? "in its data folder, readable for Consul's user, and start it again"
      : "in the data folder of each, readable for Consul's user, and start them again";
  const file = remaining.map(({ id, serverAddress }) => ({ id, address: serverAddress, non_voter: false }));
  return {
    title: `If ${gone} ${silent.length === 1 ? "is" : "are"} gone for good, use peers.json`,
    text: `Writes that never reached ${left} are lost. Make sure that ${gone} can't start again. Stop ${left}, save this as raft/peers.json ${how}. Then add servers with empty data folders.`,
    code: JSON.stringify(file, null, 2),
  };
}

function buildBehindWarning(situation: OutageSituation): {
  warning: string;
  action: OutageStep["action"];
  isBehind?: boolean;
} {
  const { outage, quorum } = situation;
  const newest = outage && pickMostAdvancedSnapshot(outage);
  if (!outage || !newest) return { warning: "", action: null };
  const survivors = quorum === null ? [] : listSurvivors(quorum);
  const standing = judgeSurvivors(
    survivors.map((survivor) => mergeWithEarlierSighting(survivor, outage.survivors)),
    outage,
  );
  if (standing === "current") return { warning: "", action: null };
  const snapshot = `the ${formatStatusTime(newest.takenAt, situation)} snapshot (raft index ${formatCount(newest.raftIndex)})`;
  return {
    warning:
      standing === "behind"
        ? `Every remaining server is behind ${snapshot}, so old values and deleted tokens would come back. After this step, this page offers to restore the lost writes from that snapshot.`
        : `The remaining servers may be behind ${snapshot}. After this step, this page offers that snapshot if writes may have been lost.`,
    isBehind: standing === "behind",
    action: { kind: "link", label: "Open snapshot", href: `/snapshots/${newest.id}` },
  };
}

function buildDroppedEntriesWarning({ health, quorum }: OutageSituation): string {
  if (!mayDropConfigEntries(health.consulVersion)) return "";
  const saved = hasOnlyRestartedServers(quorum)
    ? "an archive from the copied data folder"
    : "the stale snapshot";
  return `Since Consul 1.22, this step can drop config entries and sidecars of the service mesh. So get ${saved} first, compare it with the datacenter afterwards, and restore what was dropped.`;
}
