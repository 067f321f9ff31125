import { sumBy } from "#core/kernel/collections/sum.ts";
import { formatAndList, formatCount, formatCountWithNoun } from "#core/kernel/text/format-text.ts";
import { judgePeriods, listUnwatchedDatacenters, questionsByException } from "../answers.ts";
import type { EvidenceReport } from "../contract.ts";
import { hasMissedRpo } from "../exceptions.ts";
import { formatEvidenceLabel, relabelExceptions } from "../labels.ts";
import { type AnswerResult, type ExceptionKind, firstCopyDays, type QuestionName } from "../names.ts";
import {
  filterPeriods,
  formatLength,
  formatReportDay,
  type ReportDatacenter,
  shortenName,
  sumMinutes,
} from "./parts.ts";

// The sentences below the six questions. Each names at most one datacenter and counts the others, so that they fit.

/** The worst come first, and the calendar shows the rest. */
const calendarSentencesMax = 2;
const incidentSentencesMax = 3;

export const formatShortLabel = (dc: { clusterName: string; datacenter: string | null }): string =>
  shortenName(formatEvidenceLabel(dc));

/** `prod/dc1`, or `3 datacenters`. */
function nameOrCount(datacenters: readonly ReportDatacenter[]): string {
  const [first, second] = datacenters;
  return first !== undefined && second === undefined
    ? formatShortLabel(first)
    : formatCountWithNoun(datacenters.length, "datacenter");
}

/** The sentences of a question's exceptions. @param describersByKind better sentences for some kinds. */
function describeExceptions(
  evidence: EvidenceReport,
  question: QuestionName,
  describersByKind: Partial<Record<ExceptionKind, () => string>> = {},
): string[] {
  const exceptions = relabelExceptions(evidence).filter(
    ({ kind }) => questionsByException[kind] === question,
  );
  return exceptions.map(({ kind, text, where: [first, second] }) => {
    const canName = evidence.datacenters.length > 1 && exceptions.length <= 2 && kind !== "chain";
    const isNamed = canName && first !== undefined && second === undefined;
    return (
      describersByKind[kind]?.() ?? (isNamed ? `${text.slice(0, -1)} (${shortenName(first.name)}).` : text)
    );
  });
}

function describeSnapshots(evidence: EvidenceReport): string[] {
  const covered = evidence.datacenters.filter(({ snapshots }) => snapshots.good > 0);
  const missing = covered.filter(hasMissedRpo);
  const exceptions = describeExceptions(evidence, "snapshots", {
    objective: () => `${nameOrCount(missing)} missed the recovery point objective (RPO).`,
  });
  if (exceptions.length > 0) return exceptions;
  const subject =
    covered.length === 2 ? "Both datacenters" : `${covered.length > 2 ? "All " : ""}${nameOrCount(covered)}`;
  const runCount = sumBy(evidence.datacenters, ({ runs }) => runs.done);
  const runsText =
    runCount === 0
      ? "No scheduled run has produced a good snapshot"
      : `${formatCountWithNoun(runCount, "scheduled run")} produced a good snapshot`;
  return [`${subject} met the recovery point objective (RPO) at all times. ${runsText}.`];
}

function groupByResult({ datacenters }: EvidenceReport, row: "offHost" | "proofs") {
  const covered = datacenters.filter(({ calendar }) => calendar.from < calendar.until);
  return (result: AnswerResult) =>
    covered.filter(({ calendar }) => judgePeriods(calendar[row], calendar.until) === result);
}

const measureState = (
  periods: ReportDatacenter["calendar"]["offHost"],
  state: "exception" | "unknown",
): number => sumMinutes(filterPeriods(periods, state));

/** A datacenter with a gap can have unknown time, too. */
function splitUnknown(listWith: ReturnType<typeof groupByResult>, row: "offHost" | "proofs") {
  const unrecorded = [...listWith("exception"), ...listWith("unknown")].filter(
    ({ calendar }) => measureState(calendar[row], "unknown") > 0,
  );
  return { unrecorded, recentlyAdded: listWith("unknown").filter((dc) => !unrecorded.includes(dc)) };
}

function describeOffHostCopies(evidence: EvidenceReport): string[] {
  const listWith = groupByResult(evidence, "offHost");
  const missing = listWith("exception");
  const { unrecorded, recentlyAdded } = splitUnknown(listWith, "offHost");
  const formatLongest = (datacenters: readonly ReportDatacenter[], state: "exception" | "unknown"): string =>
    `${datacenters.length > 1 ? "up to " : ""}${formatLength(Math.max(...datacenters.map(({ calendar }) => measureState(calendar.offHost, state))))}`;
  return [
    missing.length > 0 &&
      `${nameOrCount(missing)} had no recent off-host copy for ${formatLongest(missing, "exception")}.`,
    unrecorded.length > 0 &&
      `For ${nameOrCount(unrecorded)}, off-host copies are unknown for ${formatLongest(unrecorded, "unknown")}.`,
    recentlyAdded.length > 0 &&
      `${nameOrCount(recentlyAdded)} had no recent off-host copy at the end, but a new datacenter gets ${firstCopyDays} days for that.`,
    listWith("not-needed").length > 0 &&
      `For ${nameOrCount(listWith("not-needed"))}, a missing off-host copy was marked as not needed.`,
    listWith("met").length > 0 && describeMetCopies(listWith("met")),
  ]
    .filter((sentence) => sentence !== false)
    .slice(0, calendarSentencesMax);
}

function describeMetCopies(datacenters: readonly ReportDatacenter[]): string {
  const wasNew = datacenters.some(({ calendar }) => calendar.offHost.length > 0);
  return `${nameOrCount(datacenters)} had a recent off-host copy at all times${wasNew ? ", except while new" : ""}.`;
}

function describeProofs(evidence: EvidenceReport): string[] {
  const listWith = groupByResult(evidence, "proofs");
  const formatLongestGap = (datacenters: readonly ReportDatacenter[]): string =>
    formatCountWithNoun(
      Math.max(1, ...datacenters.map(({ proof }) => Math.ceil(proof.longestGapDays))),
      "day",
    );
  const describeGap = (): string => {
    const overdue = listWith("exception");
    const limits = [...new Set(overdue.map(({ proof }) => proof.limitDays))];
    const limitText =
      limits.length === 1 && limits[0] !== null ? `, against a limit of ${limits[0]} days` : "";
    return `${nameOrCount(overdue)} went ${overdue.length > 1 ? "up to" : "about"} ${formatLongestGap(overdue)} without a passed drill or a restore${limitText}.`;
  };
  const exceptions = describeExceptions(evidence, "proofs", { "proof-gap": describeGap });
  const { unrecorded, recentlyAdded } = splitUnknown(listWith, "proofs");
  const provenEarlier = listWith("met").filter(({ proof }) => proof.provenAt.length === 0);
  const proven = listWith("met").filter(({ proof }) => proof.provenAt.length > 0);
  const proofCount = sumBy(proven, ({ proof }) => proof.provenAt.length);
  return [
    ...exceptions.slice(0, unrecorded.length > 0 ? calendarSentencesMax - 1 : undefined),
    unrecorded.length > 0 && `For ${nameOrCount(unrecorded)}, a part of the period has no records.`,
    recentlyAdded.length > 0 &&
      `${nameOrCount(recentlyAdded)} had no proof yet, but a new datacenter gets time for that.`,
    provenEarlier.length > 0 &&
      `For ${nameOrCount(provenEarlier)}, a proof from before the period still counted.`,
    listWith("not-needed").length > 0 &&
      `For ${nameOrCount(listWith("not-needed"))}, regular drills were marked as not needed.`,
    proven.length > 0 &&
      `${nameOrCount(proven)} had ${formatCountWithNoun(proofCount, "passed drill or restore", "passed drills or restores")}, and never went more than ${formatLongestGap(proven)} without one.`,
  ]
    .filter((sentence) => sentence !== false)
    .slice(0, calendarSentencesMax);
}

function describeIncidents(evidence: EvidenceReport, result: AnswerResult): string[] {
  const exceptions = describeExceptions(evidence, "incidents");
  const moreCount = exceptions.length - incidentSentencesMax;
  if (moreCount > 1)
    return [...exceptions.slice(0, incidentSentencesMax), `The next page has ${moreCount} more.`];
  if (exceptions.length > 0) return exceptions;
  const unchecked = evidence.destinations.filter(
    ({ state, copies }) => state !== "enabled" && copies.good > 0,
  );
  const unwatched = listUnwatchedDatacenters(evidence.datacenters);
  const unknownText =
    unwatched.length > 0
      ? `No snapshot of ${nameOrCount(unwatched)} is recorded in this period, so a loss may have gone unnoticed.`
      : "Snapkeep no longer has the alerts of the whole period. None that it still has is a loss or critical.";
  return [
    result === "unknown"
      ? unknownText
      : "There was no loss or critical alert, and no run, drill or restore failed.",
    `Nothing is known to be damaged today${unchecked.length === 0 ? "" : `, but the copies in ${formatCountWithNoun(unchecked.length, "destination")} aren't being checked`}.`,
  ];
}

function describeDeletions({ manualDeletions: groups }: EvidenceReport, result: AnswerResult): string[] {
  if (result === "unknown")
    return [
      "Some of the period's audit entries are archived. In the others, no user or API token deleted or unpinned a snapshot.",
    ];
  if (groups.length === 0) return ["No user or API token deleted or unpinned a snapshot."];
  const listDistinct = (getText: (group: (typeof groups)[number]) => string) =>
    [...new Set(groups.map(getText))].sort();
  const days = listDistinct(({ at }) => formatReportDay(at));
  const names = listDistinct(({ byName }) => shortenName(byName));
  const labels = listDistinct(({ clusterName, datacenter }) =>
    clusterName === null ? "" : formatShortLabel({ clusterName, datacenter }),
  );
  const countSnapshots = (action: string): number =>
    sumBy(groups, (group) => (group.action === action ? group.count : 0));
  const acts = [
    countSnapshots("delete") > 0 && `deleted ${formatCountWithNoun(countSnapshots("delete"), "snapshot")}`,
    countSnapshots("unpin") > 0 && `unpinned ${formatCountWithNoun(countSnapshots("unpin"), "snapshot")}`,
    countSnapshots("shorten-pin") > 0 &&
      `shortened the pin of ${formatCountWithNoun(countSnapshots("shorten-pin"), "snapshot")}`,
  ].filter((act) => act !== false);
  const when = days.length === 1 ? `On ${days[0]}` : `Between ${days[0]} and ${days.at(-1)}`;
  const who = names.length <= 2 ? formatAndList(names) : `${formatCount(names.length)} users or API tokens`;
  return [
    `${when}, ${who} ${formatAndList(acts)}${labels.length === 1 && labels[0] !== "" ? ` of ${labels[0]}` : ""}.`,
  ];
}

function describeAuditLog(evidence: EvidenceReport): string[] {
  const { lastEntry, archivesElsewhere } = evidence.chain;
  const exceptions = describeExceptions(evidence, "audit-log");
  if (exceptions.length > 0) return exceptions;
  if (lastEntry === null) return ["The audit log has no entries."];
  const sentence = `The hash chain was checked today, and is intact up to entry ${formatCount(lastEntry)}`;
  return archivesElsewhere === 0
    ? [`${sentence}.`]
    : [
        `${sentence}, apart from ${formatCountWithNoun(archivesElsewhere, "archive file")} on other hosts, which couldn't be checked.`,
      ];
}

const describers: Record<QuestionName, (evidence: EvidenceReport, result: AnswerResult) => string[]> = {
  snapshots: describeSnapshots,
  "off-host": describeOffHostCopies,
  proofs: describeProofs,
  incidents: describeIncidents,
  deletions: describeDeletions,
  "audit-log": describeAuditLog,
};

export function describeAnswer(
  evidence: EvidenceReport,
  { question, result }: EvidenceReport["answers"][number],
): string {
  const hasNoDatacenter = evidence.datacenters.every(({ calendar }) => calendar.from >= calendar.until);
  return question !== "audit-log" && hasNoDatacenter && result === "unknown"
    ? "No datacenter is recorded in this period."
    : describers[question](evidence, result).join(" ");
}
