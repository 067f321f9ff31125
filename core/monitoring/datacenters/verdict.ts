import { lossWords } from "#core/inspect/changes/contract.ts";
import { withLabel } from "#core/kernel/datacenter-label.ts";
import { minuteMs } from "#core/kernel/durations.ts";
import { formatElapsedTime, formatRpo } from "#core/kernel/time-words.ts";
import { formatAndList, pluralize } from "#core/kernel/words.ts";
import type { ConditionName } from "#core/monitoring/alerts/contract.ts";
import { doubtAfterOutage, kindOf, movedText } from "#core/monitoring/alerts/index.ts";
import type { FactName } from "#core/monitoring/protection/names.ts";
import { conditionOf, datacenterHref } from "#core/platform/clusters/names.ts";
import type { DatacenterAction, DatacenterVerdict, VerdictKind } from "./contract.ts";
import { largeLoss, otherLoss, withNotice } from "./loss-verdicts.ts";
import { restoreActions } from "./loss-words.ts";
import { withOffer } from "./offer-verdict.ts";
import { say, textOf, withoutStop } from "./phrase.ts";
import { hasOnlyRestarted, namesOf, votersOf } from "./quorum.ts";
import { connectAndRestore } from "./rebuilt.ts";
import { rebuiltVerdict } from "./rebuilt-verdict.ts";
import { leadingLoss, type Situation } from "./situation.ts";
import { withSnapshotToRestore } from "./snapshot-to-restore.ts";
import { takeStale } from "./steps.ts";
import { deniedText, replaceToken } from "./token-words.ts";
import { type Draft, type Rule, type RuleResult, time } from "./verdict-rule.ts";
import { splitSentences, textBelowHeadline } from "./verdict-text.ts";

const take: DatacenterAction = { kind: "take", label: "Take snapshot", mode: "consistent" };
export const checkCluster = { kind: "link", label: "Check cluster…", href: "/clusters" } as const;

function unsavedText(all: Situation): string {
  if (all.laterCopy !== undefined)
    return `The latest snapshot is a copy from ${time(all.laterCopy.takenAt, all)}, and Snapkeep doesn't know whether it is consistent.`;
  if (all.lastGood === null) return "Snapkeep hasn't taken a good snapshot of it.";
  return `The latest good snapshot is from ${time(all.lastGood.takenAt, all)}${lackWords(all.lastGood.takenAt, all)}.`;
}

/** "Good" only means verified, but in an outage it reads as "has everything". */
function lackWords(takenAt: string, all: Situation): string {
  const { toRestore, live } = all;
  if (toRestore?.complete)
    return `, but it lacks data that the ${time(toRestore.complete.takenAt, all)} snapshot has`;
  const isAfterLoss = live.losses.some(
    ({ severity, missingIn }) => severity !== "notice" && missingIn !== null && missingIn.takenAt <= takenAt,
  );
  return isAfterLoss ? ", but it lacks data that was lost before then" : "";
}

function ageText(all: Situation): string {
  const takenAt = all.lastGood?.takenAt ?? "";
  const ageMs = all.nowMs - Date.parse(takenAt);
  const age = ageMs < minuteMs ? "less than a minute" : formatElapsedTime(ageMs);
  const ago = all.isOnCard ? "" : `, ${age} ago`;
  return `The latest good snapshot is from ${time(takenAt, all)}${ago} (RPO: ${formatRpo(all.health.objectiveMinutes)}).`;
}

const unreachable: Rule = (all) => {
  const { name, health } = all;
  if (health.state !== "unreachable") return null;
  return {
    tone: "bad",
    label: "Unreachable",
    headline: say(`${name} is unreachable`),
    error: health.problem,
    statements: [unsavedText(all)],
    actions: [checkCluster],
  };
};

const noLeader: Rule = (all) => {
  const { name, health, quorum } = all;
  if (health.state !== "no_leader") return null;
  const voters = votersOf(quorum ?? { peers: [] });
  // Gossip notices failures one by one, and naming only the first would suggest that the other servers are fine.
  const silent = voters.isQuorumLost ? namesOf(voters.silent) : [];
  const why =
    silent.length === 0
      ? ""
      : `: ${formatAndList(silent)} ${silent.length === 1 ? "isn't" : "aren't"} responding`;
  const since = health.since === null ? "" : `No leader since ${time(health.since, all)}.`;
  return {
    tone: "bad",
    label: "No leader",
    headline: say(`${name} has no leader${why}`),
    error: health.hasAsideAddresses ? health.problem : null,
    statements: [since, unsavedText(all)],
    // A very slow server can look like a restarted one, and an attempt does no harm.
    actions: hasOnlyRestarted(quorum) ? [checkCluster, takeStale] : [takeStale],
  };
};

/** Names the ACL token as the reason for missing snapshots, because another attempt fails the same way. */
function withDenial(found: RuleResult, { denial, health }: Situation): RuleResult {
  if (denial === null) return found;
  return {
    ...found,
    label: "ACL token rejected",
    headline: say(found.headline, found.tone === "bad" ? ": " : ", but ", deniedText(health)),
    error: denial,
    actions: [replaceToken, ...found.actions],
  };
}

const none: Rule = (all) => {
  if (all.lastGood !== null) return null;
  const found: RuleResult = {
    tone: "bad",
    label: "No good snapshot",
    actions: [take],
    headline: say(`Snapkeep hasn't taken a good snapshot of ${all.name}`),
    statements: ["For now, you can only restore from an uploaded or imported snapshot."],
  };
  return withDenial(found, all);
};

const overdue: Rule = (all) => {
  const { name, health, lastGood, live, nowMs } = all;
  if (lastGood === null || conditionOf(health, lastGood.takenAt, nowMs).overdueMs === null) return null;
  const loss = leadingLoss(live);
  const found: RuleResult = {
    tone: "bad",
    label: "Overdue",
    actions: [take, ...(loss === undefined ? [] : restoreActions(loss))],
    headline: say(`${name} has had no good snapshot since ${time(lastGood.takenAt, all)}`),
    statements: [ageText(all)],
    otherProblems: loss === undefined ? [] : [`it lost ${lossWords(loss.parts)}`],
  };
  return withDenial(found, all);
};

/** Other rules judge these from the current state, which their saved alerts follow with a delay. */
const judgedAbove: readonly ConditionName[] = ["removal", "no-snapshot", "overdue", "loss", "went-back"];

const isOfOutage = ({ condition }: { condition: ConditionName }): boolean =>
  condition === "unreachable" || condition === "no-leader";

const warning: Rule = (all) => {
  const { name, health, alerts } = all;
  // The alert of an outage outlasts it while a leader proves nothing. An offer says that in its own words.
  const isJudgedAbove = ({ condition, since }: Situation["alerts"][number]): boolean =>
    isOfOutage({ condition })
      ? all.offer !== undefined || doubtAfterOutage(health, new Date(since)) === null
      : judgedAbove.includes(condition);
  const open = alerts.filter((alert) => alert.severity !== "notice" && !isJudgedAbove(alert));
  // A restore with an unknown outcome explains a rejected token, and the alert of the outage before it.
  const worst =
    open.find(({ condition }) => condition === "restore") ??
    open.find(({ severity }) => severity === "critical") ??
    open[0];
  if (all.denial !== null && (worst?.severity !== "critical" || worst.condition === "token")) {
    // Servers that don't know the token at all may have lost everything else, too.
    const tone = health.tokenProblem === undefined ? "warning" : "bad";
    const headline = say(tone === "bad" ? `Snapkeep can't read ${name}` : backedUp(all));
    return withDenial({ tone, label: "", headline, statements: [ageText(all)], actions: [take] }, all);
  }
  if (worst === undefined) return null;
  const title = withLabel(withoutStop(worst.title), worst, name);
  const isThisPage = worst.action?.kind === "link" && worst.action.href === datacenterHref(health);
  // The alert of an outage that is left here waits for a good snapshot, unless a request is still failing.
  const awaitsSnapshot = isOfOutage(worst) && !(all.denial ?? health.tokenProblem ?? health.unclearAnswer);
  const action = awaitsSnapshot ? take : isThisPage ? checkCluster : worst.action;
  // The servers can be rebuilt while an earlier restore still has its alert.
  const other = health.tokenProblem === undefined ? take : (connectAndRestore(all) ?? take);
  const more =
    open.length === 1 ? [] : [`${pluralize(open.length - 1, "more alert is", "more alerts are")} open`];
  return {
    tone: worst.severity === "critical" ? "bad" : "warning",
    headline: say(title),
    label: kindOf(worst.condition).label,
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
const backedUp = ({ name }: Situation): string => `${name} is backed up`;

const gap: Rule = (all) => {
  const [worst] = Object.keys(gapWords).flatMap((name) =>
    all.facts.filter((fact) => fact.name === name && fact.state === "gap"),
  );
  if (worst === undefined) return null;
  const hasOldCopy = worst.name === "copy" && worst.at !== null;
  const problem = hasOldCopy ? "its off-host copy is too old" : gapWords[worst.name];
  return {
    tone: "warning",
    label: "Not fully protected",
    headline: say(`${backedUp(all)}, but ${problem}`),
    statements: [ageText(all)],
    actions: [take],
  };
};

const unknown: Rule = (all) => {
  const { name, health, live } = all;
  const common = { statements: [ageText(all)], actions: [take] };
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
    headline: say(`${backedUp(all)}, but hasn't been ${how}`),
    // The timeline's first row has the whole problem.
    statements: [splitSentences(problem ?? "")[0] ?? "", ageText(all)],
  };
};

const rules = {
  unreachable,
  no_leader: noLeader,
  removal: largeLoss,
  none,
  overdue,
  loss: otherLoss,
  warning,
  gap,
  unknown,
} satisfies Record<Exclude<VerdictKind, "protected">, Rule>;

/** Decides the verdict of a datacenter for pages, the API and metrics. */
export function verdictOf(all: Situation): DatacenterVerdict {
  const draft = draftOf(all);
  const { kind, tone, label, headline, actions } = draft;
  const sentenceParts = textBelowHeadline(draft);
  return {
    kind,
    tone,
    label,
    isInTrouble: tone === "bad",
    headline: textOf(headline),
    headlineParts: headline,
    sentence: textOf(sentenceParts),
    sentenceParts,
    actions,
  };
}

function draftOf(all: Situation): Draft {
  const draft = byFirstRule(all);
  const { state, movedAddress } = all.health;
  if (state !== "ok" || movedAddress === undefined) return withOffer(withSnapshotToRestore(draft, all), all);
  // Another datacenter's servers lack this one's data, and a suggested restore would overwrite theirs.
  return {
    kind: draft.tone === "bad" ? draft.kind : "warning",
    tone: "bad",
    label: kindOf("address").label,
    headline: say(`An address of ${all.name} leads to other servers`),
    statements: splitSentences(movedText(movedAddress)),
    actions: [{ kind: "link", label: "Check address…", href: "/clusters#addresses" }],
  };
}

function byFirstRule(all: Situation): Draft {
  // Programs know a rebuilt datacenter by the kind of its symptom, so only the words and the tone change.
  const rebuilt = rebuiltVerdict(all);
  for (const [kind, rule] of Object.entries(rules)) {
    const found = rule(all);
    if (found !== null) return { kind: kind as VerdictKind, ...(rebuilt ?? withNotice(found, all)) };
  }
  if (rebuilt !== null) return { kind: "loss", ...rebuilt };
  const fine: RuleResult = {
    tone: "good",
    label: "Protected",
    headline: say(`${all.name} is protected`),
    statements: [ageText(all)],
    actions: [take],
  };
  return { kind: "protected", ...withNotice(fine, all) };
}
