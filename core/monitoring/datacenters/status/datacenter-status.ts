import { formatLossCounts } from "#core/inspect/changes/contract.ts";
import { insertDatacenterLabel } from "#core/kernel/text/datacenter-label.ts";
import { formatAndList, formatCountWithNoun } from "#core/kernel/text/format-text.ts";
import { formatElapsedTime, formatRpo } from "#core/kernel/text/time-text.ts";
import { minuteMs } from "#core/kernel/time/durations.ts";
import type { ConditionName } from "#core/monitoring/alerts/contract.ts";
import {
  describeDoubtAfterOutage,
  describeMovedAddress,
  getConditionKind,
} from "#core/monitoring/alerts/index.ts";
import type { SafeguardName } from "#core/monitoring/protection/names.ts";
import { assessDatacenterCondition, buildDatacenterHref } from "#core/platform/clusters/names.ts";
import type { DatacenterStatusKind, DatacenterStatusView } from "../contract.ts";
import { buildPhrase, stripFullStop, toPlainText } from "../phrase.ts";
import { takeStaleSnapshotAction } from "../quorum/outage-steps.ts";
import { groupVotersByState, hasOnlyRestartedServers, toPeerNames } from "../quorum/quorum.ts";
import {
  addUnloadableSnapshot,
  judgeFlawedSnapshot,
  judgeUnloadableSnapshot,
} from "./flawed-snapshot-status.ts";
import { addLossNotice, judgeLargeLoss, judgeOtherLoss } from "./loss-status.ts";
import { listRestoreActions, takeSnapshotAction } from "./loss-text.ts";
import { addLostWritesOffer } from "./offer-status.ts";
import { buildRestoreOntoNewServersAction } from "./rebuilt.ts";
import { buildRebuiltStatus } from "./rebuilt-status.ts";
import { type DatacenterSituation, findLossForHeadline } from "./situation.ts";
import { preferCompleteSnapshot } from "./snapshot-to-restore.ts";
import { formatStatusTime, type StatusDraft, type StatusRule, type StatusRuleResult } from "./status-rule.ts";
import { buildTextBelowHeadline, splitSentences } from "./status-text.ts";
import { describeRejectedToken, replaceTokenAction } from "./token-text.ts";

export const checkClusterAction = { kind: "link", label: "Check cluster…", href: "/clusters" } as const;

function describeLatestSnapshot(situation: DatacenterSituation): string {
  if (situation.laterCopy !== undefined)
    return `The latest snapshot is a copy from ${formatStatusTime(situation.laterCopy.takenAt, situation)}, and Snapkeep doesn't know whether it is consistent.`;
  if (situation.lastGood === null) return "Snapkeep hasn't taken a good snapshot of it.";
  return `The latest good snapshot is from ${formatStatusTime(situation.lastGood.takenAt, situation)}${describeLackingData(situation.lastGood.takenAt, situation)}.`;
}

/** "Good" says nothing about the data, but in an outage it reads as "has everything". */
function describeLackingData(takenAt: string, situation: DatacenterSituation): string {
  const { toRestore, live } = situation;
  if (toRestore?.complete)
    return `, but it lacks data that the ${formatStatusTime(toRestore.complete.takenAt, situation)} snapshot has`;
  const isAfterLoss = live.losses.some(
    ({ severity, missingIn }) => severity !== "notice" && missingIn !== null && missingIn.takenAt <= takenAt,
  );
  return isAfterLoss ? ", but it lacks data that was lost before then" : "";
}

function describeSnapshotAge(situation: DatacenterSituation): string {
  const takenAt = situation.lastGood?.takenAt ?? "";
  const ageMs = situation.nowMs - Date.parse(takenAt);
  const age = ageMs < minuteMs ? "less than a minute" : formatElapsedTime(ageMs);
  const ago = situation.isOnCard ? "" : `, ${age} ago`;
  return `The latest good snapshot is from ${formatStatusTime(takenAt, situation)}${ago} (RPO: ${formatRpo(situation.health.objectiveMinutes)}).`;
}

const judgeUnreachable: StatusRule = (situation) => {
  const { name, health } = situation;
  if (health.state !== "unreachable") return null;
  return {
    tone: "bad",
    label: "Unreachable",
    headline: buildPhrase(`${name} is unreachable`),
    error: health.problem,
    statements: [describeLatestSnapshot(situation)],
    actions: [checkClusterAction],
  };
};

const judgeNoLeader: StatusRule = (situation) => {
  const { name, health, quorum } = situation;
  if (health.state !== "no_leader") return null;
  const voters = groupVotersByState(quorum ?? { peers: [] });
  // Gossip notices failures one by one, and naming only the first would suggest that the other servers are fine.
  const silent = voters.isQuorumLost ? toPeerNames(voters.silent) : [];
  const why =
    silent.length === 0
      ? ""
      : `: ${formatAndList(silent)} ${silent.length === 1 ? "isn't" : "aren't"} responding`;
  const since = health.since === null ? "" : `No leader since ${formatStatusTime(health.since, situation)}.`;
  return {
    tone: "bad",
    label: "No leader",
    headline: buildPhrase(`${name} has no leader${why}`),
    error: health.hasAsideAddresses ? health.problem : null,
    statements: [since, describeLatestSnapshot(situation)],
    // A very slow server can look like a restarted one, and an attempt does no harm.
    actions: hasOnlyRestartedServers(quorum)
      ? [checkClusterAction, takeStaleSnapshotAction]
      : [takeStaleSnapshotAction],
  };
};

/** Names the ACL token as the reason for missing snapshots, because another attempt fails the same way. */
function addTokenDenial(
  ruleResult: StatusRuleResult,
  { denial, health }: DatacenterSituation,
): StatusRuleResult {
  if (denial === null) return ruleResult;
  return {
    ...ruleResult,
    label: "ACL token rejected",
    headline: buildPhrase(
      ruleResult.headline,
      ruleResult.tone === "bad" ? ": " : ", but ",
      describeRejectedToken(health),
    ),
    error: denial,
    actions: [replaceTokenAction, ...ruleResult.actions],
  };
}

/** For a status about missing good snapshots, which comes before that of a smaller loss. */
function addReasonsAndLoss(ruleResult: StatusRuleResult, situation: DatacenterSituation): StatusRuleResult {
  const loss = findLossForHeadline(situation.live);
  const resultWithLoss = loss && {
    ...ruleResult,
    actions: [...ruleResult.actions, ...listRestoreActions(loss)],
    otherProblems: [`it lost ${formatLossCounts(loss.parts)}`],
  };
  return addTokenDenial(addUnloadableSnapshot(resultWithLoss ?? ruleResult, situation), situation);
}

const judgeNoSnapshot: StatusRule = (situation) => {
  if (situation.lastGood !== null) return null;
  const ruleResult: StatusRuleResult = {
    tone: "bad",
    label: "No good snapshot",
    actions: [takeSnapshotAction],
    headline: buildPhrase(`Snapkeep hasn't taken a good snapshot of ${situation.name}`),
    statements: ["For now, you can only restore from an uploaded or imported snapshot."],
  };
  return addReasonsAndLoss(ruleResult, situation);
};

const judgeOverdue: StatusRule = (situation) => {
  const { name, health, lastGood, nowMs } = situation;
  if (lastGood === null || assessDatacenterCondition(health, lastGood.takenAt, nowMs).overdueMs === null)
    return null;
  const ruleResult: StatusRuleResult = {
    tone: "bad",
    label: "Overdue",
    actions: [takeSnapshotAction],
    headline: buildPhrase(
      `${name} has had no good snapshot since ${formatStatusTime(lastGood.takenAt, situation)}`,
    ),
    statements: [describeSnapshotAge(situation)],
  };
  return addReasonsAndLoss(ruleResult, situation);
};

/** Other rules judge these from the current state, which their saved alerts follow with a delay. */
const conditionsWithOwnRule: readonly ConditionName[] = [
  "removal",
  "no-snapshot",
  "overdue",
  "loss",
  "went-back",
];

const isOutageAlert = ({ condition }: { condition: ConditionName }): boolean =>
  condition === "unreachable" || condition === "no-leader";

const judgeOpenAlerts: StatusRule = (situation) => {
  const { name, health, alerts } = situation;
  // An outage's alert stays open until the data is known to be intact. An offer has its own text for that case.
  const isCoveredByEarlierRule = ({ condition, since }: DatacenterSituation["alerts"][number]): boolean =>
    isOutageAlert({ condition })
      ? situation.offer !== undefined || describeDoubtAfterOutage(health, new Date(since)) === null
      : conditionsWithOwnRule.includes(condition) ||
        (condition === "failing" && situation.unloadable !== undefined);
  const open = alerts.filter((alert) => alert.severity !== "notice" && !isCoveredByEarlierRule(alert));
  // A restore with an unknown outcome explains a rejected token, and the alert of the outage before it.
  const worst =
    open.find(({ condition }) => condition === "restore") ??
    open.find(({ severity }) => severity === "critical") ??
    open[0];
  if (situation.denial !== null && (worst?.severity !== "critical" || worst.condition === "token")) {
    // Servers that don't know the token at all may have lost everything else, too.
    const tone = health.tokenProblem === undefined ? "warning" : "bad";
    const headline = buildPhrase(
      tone === "bad" ? `Snapkeep can't read ${name}` : describeBackedUp(situation),
    );
    return addTokenDenial(
      {
        tone,
        label: "",
        headline,
        statements: [describeSnapshotAge(situation)],
        actions: [takeSnapshotAction],
      },
      situation,
    );
  }
  if (worst === undefined) return null;
  const title = insertDatacenterLabel(stripFullStop(worst.title), worst, name);
  const isThisPage = worst.action?.kind === "link" && worst.action.href === buildDatacenterHref(health);
  // The alert of an outage that is left here waits for a good snapshot, unless a request is still failing.
  const awaitsSnapshot =
    isOutageAlert(worst) && !(situation.denial ?? health.tokenProblem ?? health.unclearAnswer);
  const action = awaitsSnapshot ? takeSnapshotAction : isThisPage ? checkClusterAction : worst.action;
  // The servers can be rebuilt while an earlier restore still has its alert.
  const other =
    health.tokenProblem === undefined
      ? takeSnapshotAction
      : (buildRestoreOntoNewServersAction(situation) ?? takeSnapshotAction);
  const more =
    open.length === 1
      ? []
      : [`${formatCountWithNoun(open.length - 1, "more alert is", "more alerts are")} open`];
  return {
    tone: worst.severity === "critical" ? "bad" : "warning",
    headline: buildPhrase(title),
    label: getConditionKind(worst.condition).label,
    statements: splitSentences(worst.detail),
    otherProblems: more,
    actions: action === null ? [other] : [action, ...(action.kind === "take" ? [] : [other])],
  };
};

/** The worst gap first. */
const missingSafeguardTexts: Record<SafeguardName, string> = {
  copy: "has no off-host copy",
  schedule: "its schedule needs attention",
  notified: "its alerts may not reach anyone",
  drill: "no restore was tested recently",
  retention: "retention is off",
};
const describeBackedUp = ({ name }: DatacenterSituation): string => `${name} is backed up`;

const judgeMissingSafeguards: StatusRule = (situation) => {
  const [worst] = Object.keys(missingSafeguardTexts).flatMap((name) =>
    situation.facts.filter((fact) => fact.name === name && fact.state === "gap"),
  );
  if (worst === undefined) return null;
  const hasOldCopy = worst.name === "copy" && worst.at !== null;
  const problem = hasOldCopy ? "its off-host copy is too old" : missingSafeguardTexts[worst.name];
  return {
    tone: "warning",
    label: "Not fully protected",
    headline: buildPhrase(`${describeBackedUp(situation)}, but ${problem}`),
    statements: [describeSnapshotAge(situation)],
    actions: [takeSnapshotAction],
  };
};

const judgeUnknownState: StatusRule = (situation) => {
  const { name, health, live } = situation;
  const common = { statements: [describeSnapshotAge(situation)], actions: [takeSnapshotAction] };
  if (health.state === "unknown")
    return {
      ...common,
      tone: health.problem === null ? "neutral" : "warning",
      label: "Waiting for Consul",
      error: health.problem,
      headline: buildPhrase(`The state of ${name} is unknown`),
    };
  const { state, problem } = live.check;
  if (state === "checked" || state === "off") return null;
  const how = {
    waiting: "checked for losses yet",
    partial: "fully checked for losses",
    failed: "checked for losses",
  }[state];
  return {
    ...common,
    tone: state === "waiting" ? "neutral" : "warning",
    label: `Not ${how}`,
    headline: buildPhrase(`${describeBackedUp(situation)}, but hasn't been ${how}`),
    // The timeline's first row has the whole problem.
    statements: [splitSentences(problem ?? "")[0] ?? "", describeSnapshotAge(situation)],
  };
};

const rules = {
  unreachable: judgeUnreachable,
  no_leader: judgeNoLeader,
  removal: judgeLargeLoss,
  none: judgeNoSnapshot,
  overdue: judgeOverdue,
  loss: judgeOtherLoss,
  warning: (situation) => judgeOpenAlerts(situation) ?? judgeUnloadableSnapshot(situation),
  gap: (situation) => judgeFlawedSnapshot(situation) ?? judgeMissingSafeguards(situation),
  unknown: judgeUnknownState,
} satisfies Record<Exclude<DatacenterStatusKind, "protected">, StatusRule>;

/** Decides the status of a datacenter for pages, the API and metrics. */
export function judgeDatacenterStatus(situation: DatacenterSituation): DatacenterStatusView {
  const draft = buildStatusDraft(situation);
  const { kind, tone, label, headline, actions } = draft;
  const sentenceParts = buildTextBelowHeadline(draft);
  return {
    kind,
    tone,
    label,
    isInTrouble: tone === "bad",
    headline: toPlainText(headline),
    headlineParts: headline,
    sentence: toPlainText(sentenceParts),
    sentenceParts,
    actions,
  };
}

function buildStatusDraft(situation: DatacenterSituation): StatusDraft {
  const draft = applyFirstMatchingRule(situation);
  const { state, movedAddress } = situation.health;
  if (state !== "ok" || movedAddress === undefined)
    return addLostWritesOffer(preferCompleteSnapshot(draft, situation), situation);
  // Another datacenter's servers lack this one's data, and a suggested restore would overwrite theirs.
  return {
    kind: draft.tone === "bad" ? draft.kind : "warning",
    tone: "bad",
    label: getConditionKind("address").label,
    headline: buildPhrase(`An address of ${situation.name} leads to other servers`),
    statements: splitSentences(describeMovedAddress(movedAddress)),
    actions: [{ kind: "link", label: "Check address…", href: "/clusters#addresses" }],
  };
}

function applyFirstMatchingRule(situation: DatacenterSituation): StatusDraft {
  // Programs know a rebuilt datacenter by the kind of its symptom, so only the words and the tone change.
  const rebuilt = buildRebuiltStatus(situation);
  for (const [kind, rule] of Object.entries(rules)) {
    const ruleResult = rule(situation);
    if (ruleResult !== null)
      return { kind: kind as DatacenterStatusKind, ...(rebuilt ?? addLossNotice(ruleResult, situation)) };
  }
  if (rebuilt !== null) return { kind: "loss", ...rebuilt };
  const fine: StatusRuleResult = {
    tone: "good",
    label: "Protected",
    headline: buildPhrase(`${situation.name} is protected`),
    statements: [describeSnapshotAge(situation)],
    actions: [takeSnapshotAction],
  };
  return { kind: "protected", ...addLossNotice(fine, situation) };
}
