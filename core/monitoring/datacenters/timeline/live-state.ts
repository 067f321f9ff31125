import {
  describeExistingKeys,
  formatLossCounts,
  type Loss,
  selectAbsentParts,
} from "#core/inspect/changes/contract.ts";
import { isEnterprise } from "#core/kernel/consul/consul-version.ts";
import { formatCount, formatCountWithNoun, formatShortList } from "#core/kernel/text/format-text.ts";
import { ensureFullStop } from "#core/kernel/text/sentence.ts";
import type { DatacenterHealth } from "#core/platform/clusters/contract.ts";
import { describeLeader, hasOnlyTwoVoters, twoVotersText } from "#core/platform/clusters/names.ts";
import type { TimelineLiveState } from "../contract.ts";
import { joinSentences, toPlainText } from "../phrase.ts";
import { groupVotersByState, type Quorum, toServerStates } from "../quorum/quorum.ts";
import { buildLossPhrase } from "../status/loss-text.ts";
import { type DatacenterSituation, findLossForHeadline, listRecentLosses } from "../status/situation.ts";

type LiveStateText = Pick<TimelineLiveState, "tone" | "title" | "detail">;

/**
 * The first row of the timeline: what Consul has now, and its health.
 * @param serverBuild names the edition, which the version in `health` never does. null: unknown.
 */
export function buildLiveState(
  situation: DatacenterSituation,
  serverBuild: string | null = null,
): TimelineLiveState {
  const { health, quorum, live } = situation;
  const recent = listRecentLosses(situation).length;
  const losses = { recent, older: live.losses.length - recent };
  const common = { keys: null, losses, healthText: describeHealth(health), servers: [] };
  if (health.state === "unreachable") {
    const words = {
      tone: "bad",
      title: "No response from Consul",
      detail: ensureFullStop(health.problem ?? ""),
    } as const;
    return { ...common, ...words, checkedAt: health.checkedAt };
  }
  if (health.state !== "no_leader") {
    const words = describeDeletionCheck(situation);
    const limit = isEnterprise(serverBuild)
      ? "Snapkeep checks the default namespace for losses, but no other namespaces or partitions."
      : "";
    return {
      ...common,
      ...words,
      detail: joinSentences(words.detail, limit),
      keys: live.check.keys,
      checkedAt: live.check.checkedAt,
    };
  }
  const servers = quorum === null ? [] : toServerStates(quorum);
  return { ...common, ...describeQuorum(quorum), servers, checkedAt: quorum?.askedAt ?? health.checkedAt };
}

function describeQuorum(quorum: Quorum | null): LiveStateText {
  const { allVoters, responding, inGossip, needed } = groupVotersByState(quorum ?? { peers: [] });
  if (allVoters.length === 0) return { tone: "bad", title: "No leader", detail: "" };
  // Through a client agent, Snapkeep can't ask a single server.
  const isByGossip = responding.length === 0 && inGossip.length > 0;
  const { length: count } = isByGossip ? inGossip : responding;
  const title = `${count} of ${allVoters.length} servers ${count === 1 ? "is" : "are"} ${isByGossip ? "alive in gossip" : "responding"}`;
  return { tone: "bad", title, detail: `Quorum needs ${needed} of ${allVoters.length} servers.` };
}

function describeRecentLosses(recent: readonly Loss[], { live }: DatacenterSituation): LiveStateText {
  const { check, large } = live;
  // Other losses aren't added to the one that leads, so that the count is that of the headline.
  const counted = recent[0]?.leads ? recent.slice(0, 1) : recent;
  const parts = counted.flatMap((loss) => loss.parts);
  const absentParts = selectAbsentParts(parts);
  const existing = describeExistingKeys(parts);
  const isSingular = absentParts.length === 1 && absentParts[0]?.count === 1;
  const isCurrent = check.state === "checked" || check.state === "partial";
  const verb = isCurrent
    ? `${isSingular ? "is" : "are"} missing`
    : `${isSingular ? "was" : "were"} missing at the last check`;
  const isBad = large !== null || recent.some(({ severity }) => severity === "critical");
  const names = counted.map(buildLossPhrase).filter((phrase) => phrase.some(({ isName }) => isName));
  const others = recent.length - counted.length;
  return {
    tone: isBad ? "bad" : findLossForHeadline(live) ? "warning" : "neutral",
    title: absentParts.length === 0 ? existing : `${formatLossCounts(absentParts)} ${verb}`,
    detail: joinSentences(
      names.length === 0 ? "" : `Deleted: ${formatShortList([...new Set(names.map(toPlainText))])}.`,
      absentParts.length === 0 ? "" : ensureFullStop(existing),
      others === 0
        ? ""
        : `There ${others === 1 ? "is" : "are"} ${formatCountWithNoun(others, "more loss", "more losses")}.`,
      check.problem ?? "",
    ),
  };
}

function describeDeletionCheck(situation: DatacenterSituation): LiveStateText {
  const { check, losses, large } = situation.live;
  const recent = listRecentLosses(situation);
  if (recent.length > 0) return describeRecentLosses(recent, situation);
  const detail = check.problem ?? "";
  if (large !== null) return { tone: "bad", title: `The latest snapshot is missing ${large.words}`, detail };
  if (situation.offer !== undefined) return { tone: "warning", title: "Writes may be missing", detail: "" };
  if (check.state === "off")
    return {
      tone: "neutral",
      title: "Not checked",
      detail: "Checking for deletions between snapshots is turned off for this cluster.",
    };
  if (check.state === "waiting") {
    const why =
      (situation.unloadable ?? situation.lastGood) === null
        ? "There is no snapshot to compare with."
        : detail;
    return { tone: "neutral", title: "Not checked yet", detail: why };
  }
  if (check.state === "failed") return { tone: "warning", title: "Could not check for losses", detail };
  if (check.state === "partial") return { tone: "warning", title: "Not fully checked", detail };
  return losses.length > 0
    ? { tone: "neutral", title: "No new losses in three days", detail }
    : { tone: "good", title: "Nothing missing", detail };
}

function describeHealth(health: DatacenterHealth): string {
  const { leader, servers = [], serversHealthy, serversTotal, lastContactMs, consulVersion } = health;
  const unhealthy = servers.filter(({ isHealthy }) => !isHealthy).map(({ name }) => name);
  const risk = hasOnlyTwoVoters(health) ? `, but ${twoVotersText}` : "";
  const parts = [
    leader !== null && `Leader ${describeLeader(health)}`,
    serversTotal !== null && `${serversHealthy ?? 0} of ${serversTotal} servers healthy${risk}`,
    unhealthy.length > 0 && `unhealthy: ${unhealthy.join(", ")}`,
    lastContactMs !== undefined && `staleness ${formatCount(lastContactMs)} ms`,
    consulVersion !== null && `Consul ${consulVersion}`,
  ];
  return parts.filter((part) => part !== false).join(" · ");
}
