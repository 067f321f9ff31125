import { formatLossCounts } from "#core/inspect/changes/contract.ts";
import { insertDatacenterLabel } from "#core/kernel/datacenter-label.ts";
import { minuteMs } from "#core/kernel/durations.ts";
import { formatElapsedTime, formatRpo } from "#core/kernel/time-words.ts";
import { formatAndList, pluralize } from "#core/kernel/words.ts";
import type { ConditionName } from "#core/monitoring/alerts/contract.ts";
import {
  describeDoubtAfterOutage,
  describeMovedAddress,
  getConditionKind,
} from "#core/monitoring/alerts/index.ts";
import type { FactName } from "#core/monitoring/protection/names.ts";
import { assessDatacenterCondition, buildDatacenterHref } from "#core/platform/clusters/names.ts";
import type { DatacenterAction, DatacenterVerdict, VerdictKind } from "./contract.ts";
import { judgeLargeLoss, judgeOtherLoss, withNotice } from "./loss-verdicts.ts";
import { listRestoreActions } from "./loss-words.ts";
import { withOffer } from "./offer-verdict.ts";
import { say, toPlainText, withoutStop } from "./phrase.ts";
import { groupVotersByState, hasOnlyRestarted, toPeerNames } from "./quorum.ts";
import { connectAndRestore } from "./rebuilt.ts";
import { buildRebuiltStatus } from "./rebuilt-verdict.ts";
import { findLeadingLoss, type Situation } from "./situation.ts";
import { withSnapshotToRestore } from "./snapshot-to-restore.ts";
import { takeStale } from "./steps.ts";
import { describeRejectedToken, replaceToken } from "./token-words.ts";
import { type Draft, formatStatusTime, type Rule, type RuleResult } from "./verdict-rule.ts";
import { buildTextBelowHeadline, splitSentences } from "./verdict-text.ts";

const take: DatacenterAction = { kind: "take", label: "Take snapshot", mode: "consistent" };
export const checkCluster = { kind: "link", label: "Check cluster…", href: "/clusters" } as const;

function describeLatestSnapshot(situation: Situation): string {
  if (situation.laterCopy !== undefined)
    return `The latest snapshot is a copy from ${formatStatusTime(situation.laterCopy.takenAt, situation)}, and Snapkeep doesn't know whether it is consistent.`;
  if (situation.lastGood === null) return "Snapkeep hasn't taken a good snapshot of it.";
  return `The latest good snapshot is from ${formatStatusTime(situation.lastGood.takenAt, situation)}${describeLackingData(situation.lastGood.takenAt, situation)}.`;
}

/** "Good" only means verified, but in an outage it reads as "has everything". */
function describeLackingData(takenAt: string, situation: Situation): string {
  const { toRestore, live } = situation;
  if (toRestore?.complete)
    return `, but it lacks data that the ${formatStatusTime(toRestore.complete.takenAt, situation)} snapshot has`;
  const isAfterLoss = live.losses.some(
    ({ severity, missingIn }) => severity !== "notice" && missingIn !== null && missingIn.takenAt <= takenAt,
  );
  return isAfterLoss ? ", but it lacks data that was lost before then" : "";
}

function describeSnapshotAge(situation: Situation): string {
  const takenAt = situation.lastGood?.takenAt ?? "";
  const ageMs = situation.nowMs - Date.parse(takenAt);
  const age = ageMs < minuteMs ? "less than a minute" : formatElapsedTime(ageMs);
  const ago = situation.isOnCard ? "" : `, ${age} ago`;
  return `The latest good snapshot is from ${formatStatusTime(takenAt, situation)}${ago} (RPO: ${formatRpo(situation.health.objectiveMinutes)}).`;
}

const unreachable: Rule = (situation) => {
  const { name, health } = situation;
  if (health.state !== "unreachable") return null;
  return {
    tone: "bad",
    label: "Unreachable",
    headline: say(`${name} is unreachable`),
    error: health.problem,
    statements: [describeLatestSnapshot(situation)],
    actions: [checkCluster],
  };
};

const noLeader: Rule = (situation) => {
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
    headline: say(`${name} has no leader${why}`),
    error: health.hasAsideAddresses ? health.problem : null,
    statements: [since, describeLatestSnapshot(situation)],
    // A very slow server can look like a restarted one, and an attempt does no harm.
    actions: hasOnlyRestarted(quorum) ? [checkCluster, takeStale] : [takeStale],
  };
};

/** Names the ACL token as the reason for missing snapshots, because another attempt fails the same way. */
function withDenial(ruleResult: RuleResult, { denial, health }: Situation): RuleResult {
  if (denial === null) return ruleResult;
  return {
    ...ruleResult,
    label: "ACL token rejected",
    headline: say(
      ruleResult.headline,
      ruleResult.tone === "bad" ? ": " : ", but ",
      describeRejectedToken(health),
    ),
    error: denial,
    actions: [replaceToken, ...ruleResult.actions],
  };
}

const none: Rule = (situation) => {
  if (situation.lastGood !== null) return null;
  const ruleResult: RuleResult = {
    tone: "bad",
    label: "No good snapshot",
    actions: [take],
    headline: say(`Snapkeep hasn't taken a good snapshot of ${situation.name}`),
    statements: ["For now, you can only restore from an uploaded or imported snapshot."],
  };
  return withDenial(ruleResult, situation);
};

const overdue: Rule = (situation) => {
  const { name, health, lastGood, live, nowMs } = situation;
  if (lastGood === null || assessDatacenterCondition(health, lastGood.takenAt, nowMs).overdueMs === null)
    return null;
  const loss = findLeadingLoss(live);
  const ruleResult: RuleResult = {
    tone: "bad",
    label: "Overdue",
    actions: [take, ...(loss === undefined ? [] : listRestoreActions(loss))],
    headline: say(`${name} has had no good snapshot since ${formatStatusTime(lastGood.takenAt, situation)}`),
    statements: [describeSnapshotAge(situation)],
    otherProblems: loss === undefined ? [] : [`it lost ${formatLossCounts(loss.parts)}`],
  };
  return withDenial(ruleResult, situation);
};

/** Other rules judge these from the current state, which their saved alerts follow with a delay. */
const judgedAbove: readonly ConditionName[] = ["removal", "no-snapshot", "overdue", "loss", "went-back"];

const isOfOutage = ({ condition }: { condition: ConditionName }): boolean =>
  condition === "unreachable" || condition === "no-leader";

const warning: Rule = (situation) => {
  const { name, health, alerts } = situation;
  // An outage's alert stays open until the data is known to be intact. An offer has its own text for that case.
  const isJudgedAbove = ({ condition, since }: Situation["alerts"][number]): boolean =>
    isOfOutage({ condition })
      ? situation.offer !== undefined || describeDoubtAfterOutage(health, new Date(since)) === null
      : judgedAbove.includes(condition);
  const open = alerts.filter((alert) => alert.severity !== "notice" && !isJudgedAbove(alert));
  // A restore with an unknown outcome explains a rejected token, and the alert of the outage before it.
  const worst =
    open.find(({ condition }) => condition === "restore") ??
    open.find(({ severity }) => severity === "critical") ??
    open[0];
  if (situation.denial !== null && (worst?.severity !== "critical" || worst.condition === "token")) {
    // Servers that don't know the token at all may have lost everything else, too.
    const tone = health.tokenProblem === undefined ? "warning" : "bad";
    const headline = say(tone === "bad" ? `Snapkeep can't read ${name}` : describeBackedUp(situation));
    return withDenial(
      { tone, label: "", headline, statements: [describeSnapshotAge(situation)], actions: [take] },
      situation,
    );
  }
  if (worst === undefined) return null;
  const title = insertDatacenterLabel(withoutStop(worst.title), worst, name);
  const isThisPage = worst.action?.kind === "link" && worst.action.href === buildDatacenterHref(health);
  // The alert of an outage that is left here waits for a good snapshot, unless a request is still failing.
  const awaitsSnapshot =
    isOfOutage(worst) && !(situation.denial ?? health.tokenProblem ?? health.unclearAnswer);
  const action = awaitsSnapshot ? take : isThisPage ? checkCluster : worst.action;
  // The servers can be rebuilt while an earlier restore still has its alert.
  const other = health.tokenProblem === undefined ? take : (connectAndRestore(situation) ?? take);
  const more =
    open.length === 1 ? [] : [`${pluralize(open.length - 1, "more alert is", "more alerts are")} open`];
  return {
    tone: worst.severity === "critical" ? "bad" : "warning",
    headline: say(title),
    label: getConditionKind(worst.condition).label,
    statements: splitSentences(worst.detail),
    otherProblems: more,
    actions: action === null ? [other] : [action, ...(action.kind === "take" ? [] : [other])],
  };
};

/** The worst gap first. */
const gapWords: Record<FactName, string> = {
  copy: "has no off-host copy",
  schedule: "its schedule needs attention",
  notified: "its alerts may not reach anyone",
  drill: "no restore was tested recently",
  retention: "retention is off",
};
const describeBackedUp = ({ name }: Situation): string => `${name} is backed up`;

const gap: Rule = (situation) => {
  const [worst] = Object.keys(gapWords).flatMap((name) =>
    situation.facts.filter((fact) => fact.name === name && fact.state === "gap"),
  );
  if (worst === undefined) return null;
  const hasOldCopy = worst.name === "copy" && worst.at !== null;
  const problem = hasOldCopy ? "its off-host copy is too old" : gapWords[worst.name];
  return {
    tone: "warning",
    label: "Not fully protected",
    headline: say(`${describeBackedUp(situation)}, but ${problem}`),
    statements: [describeSnapshotAge(situation)],
    actions: [take],
  };
};

const unknown: Rule = (situation) => {
  const { name, health, live } = situation;
  const common = { statements: [describeSnapshotAge(situation)], actions: [take] };
  if (health.state === "unknown")
    return {
      ...common,
      tone: health.problem === null ? "neutral" : "warning",
      label: "Waiting for Consul",
      error: health.problem,
      headline: say(`The state of ${name} is unknown`),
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
    headline: say(`${describeBackedUp(situation)}, but hasn't been ${how}`),
    // The timeline's first row has the whole problem.
    statements: [splitSentences(problem ?? "")[0] ?? "", describeSnapshotAge(situation)],
  };
};

const rules = {
  unreachable,
  no_leader: noLeader,
  removal: judgeLargeLoss,
  none,
  overdue,
  loss: judgeOtherLoss,
  warning,
  gap,
  unknown,
} satisfies Record<Exclude<VerdictKind, "protected">, Rule>;

/** Decides the status of a datacenter for pages, the API and metrics. */
export function judgeDatacenterStatus(situation: Situation): DatacenterVerdict {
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

function buildStatusDraft(situation: Situation): Draft {
  const draft = byFirstRule(situation);
  const { state, movedAddress } = situation.health;
  if (state !== "ok" || movedAddress === undefined)
    return withOffer(withSnapshotToRestore(draft, situation), situation);
  // Another datacenter's servers lack this one's data, and a suggested restore would overwrite theirs.
  return {
    kind: draft.tone === "bad" ? draft.kind : "warning",
    tone: "bad",
    label: getConditionKind("address").label,
    headline: say(`An address of ${situation.name} leads to other servers`),
    statements: splitSentences(describeMovedAddress(movedAddress)),
    actions: [{ kind: "link", label: "Check address…", href: "/clusters#addresses" }],
  };
}

function byFirstRule(situation: Situation): Draft {
  // Programs know a rebuilt datacenter by the kind of its symptom, so only the words and the tone change.
  const rebuilt = buildRebuiltStatus(situation);
  for (const [kind, rule] of Object.entries(rules)) {
    const ruleResult = rule(situation);
    if (ruleResult !== null)
      return { kind: kind as VerdictKind, ...(rebuilt ?? withNotice(ruleResult, situation)) };
  }
  if (rebuilt !== null) return { kind: "loss", ...rebuilt };
  const fine: RuleResult = {
    tone: "good",
    label: "Protected",
    headline: say(`${situation.name} is protected`),
    statements: [describeSnapshotAge(situation)],
    actions: [take],
  };
  return { kind: "protected", ...withNotice(fine, situation) };
}
