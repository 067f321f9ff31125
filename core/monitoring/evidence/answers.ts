import type { CalendarPeriod, EvidenceReport } from "./contract.ts";
import { type AnswerResult, type ExceptionKind, type QuestionName, questionNames } from "./names.ts";

type Figures = Pick<EvidenceReport, "verdict" | "exceptions" | "datacenters" | "manualDeletions" | "chain">;
/** Whether Snapkeep didn't exist in the period, no longer has all of its alerts, or lacks some of its audit entries. */
export type MissingHistory = { all: boolean; alerts: boolean; entries: boolean };

/** The first three questions only have the exceptions that their line of the calendar shows. */
export const questionsByException: Record<ExceptionKind, QuestionName> = {
  chain: "audit-log",
  "no-snapshot": "snapshots",
  objective: "snapshots",
  losses: "incidents",
  damaged: "incidents",
  "was-damaged": "incidents",
  restores: "incidents",
  rollbacks: "incidents",
  drills: "incidents",
  alerts: "incidents",
  runs: "incidents",
  "off-host": "off-host",
  "proof-gap": "proofs",
};

/** The worst result of one row of a calendar. A new datacenter is only unknown while it still lacks the safeguard. */
export function judgePeriods(periods: readonly CalendarPeriod[], calendarEnd: string): AnswerResult {
  if (periods.some(({ state }) => state === "exception")) return "exception";
  if (periods.some(({ state, until }) => state === "unknown" || (state === "new" && until === calendarEnd)))
    return "unknown";
  return periods.some(({ state }) => state === "not-needed") ? "not-needed" : "met";
}

/** Without a snapshot, Snapkeep may not have been running, and can't have seen every kind of loss. */
export const listUnwatchedDatacenters = (datacenters: EvidenceReport["datacenters"]) =>
  datacenters.filter(({ snapshots }) => snapshots.good === 0);

/** Answers the six questions of the first page. Only exceptions decide the report's `verdict`. */
export function answerQuestions(figures: Figures, missing: MissingHistory): EvidenceReport["answers"] {
  const { verdict, exceptions, datacenters, manualDeletions, chain } = figures;
  const judgeRow = (row: "offHost" | "proofs"): AnswerResult => {
    const results = datacenters.map(({ calendar }) => judgePeriods(calendar[row], calendar.until));
    return (["unknown", "not-needed"] as const).find((result) => results.includes(result)) ?? "met";
  };
  const hasDatacenters = verdict !== "empty" && datacenters.length > 0;
  const resultsWithoutException: Record<QuestionName, AnswerResult> = {
    snapshots: hasDatacenters ? "met" : "unknown",
    "off-host": hasDatacenters ? judgeRow("offHost") : "unknown",
    proofs: hasDatacenters ? judgeRow("proofs") : "unknown",
    incidents:
      missing.all || missing.alerts || listUnwatchedDatacenters(datacenters).length > 0 ? "unknown" : "met",
    deletions: manualDeletions.length > 0 ? "review" : missing.all || missing.entries ? "unknown" : "met",
    "audit-log": chain.archivesElsewhere > 0 ? "unknown" : "met",
  };
  return questionNames.map((question) => ({
    question,
    result: exceptions.some(({ kind }) => questionsByException[kind] === question)
      ? "exception"
      : resultsWithoutException[question],
  }));
}
