import { formatAndList, formatCount, formatCountWithNoun } from "#core/kernel/text/format-text.ts";
import type { EvidenceReport } from "../contract.ts";
import { formatReportScope, relabelExceptions } from "../labels.ts";
import type { AnswerResult, QuestionName } from "../names.ts";
import { describeAnswer, formatShortLabel } from "./answer-text.ts";
import { renderFirstPageCalendar } from "./calendar.ts";
import { html, type Markup } from "./markup.ts";
import { listFirstPageNotes } from "./notes.ts";
import { formatReportPeriod, formatReportTime, renderIcon, renderResult, shortenName } from "./parts.ts";

const frameworks = ["SOC 2", "ISO 27001", "DORA", "NIS2"];

/** `clauses` are in the order of `frameworks`. A clause is only named if its text asks for what the question checks. */
const questions: Record<QuestionName, { text: string; topic: string; clauses: readonly (string | null)[] }> =
  {
    snapshots: {
      text: "Were snapshots taken on time?",
      topic: "snapshots",
      clauses: ["A1.2", "8.13", "12(1)", "4.2.1"],
    },
    "off-host": {
      text: "Were they copied off-host?",
      topic: "off-host copies",
      clauses: ["A1.2", "8.13", null, "4.2.2"],
    },
    proofs: {
      text: "Was a restore proven regularly?",
      topic: "proven restores",
      clauses: ["A1.3", "8.13", "12(2)", "4.2.6"],
    },
    incidents: {
      text: "Was the period free of losses, damage and failures?",
      topic: "incidents",
      clauses: ["A1.2", "8.13", null, "4.2.3"],
    },
    deletions: {
      text: "Was it free of manual deletions?",
      topic: "deleted snapshots",
      clauses: ["A1.2", "8.13", null, null],
    },
    "audit-log": {
      text: "Is the audit log intact?",
      topic: "the audit log",
      clauses: [null, "8.15", null, "3.2.5"],
    },
  };

/** The first page. It fits one printed page, however many datacenters and days the report has. */
export function renderSummarySection(evidence: EvidenceReport): Markup {
  const { madeAt, madeBy, version, scope, answers } = evidence;
  const { result, headline, sentence } = describeVerdict(evidence);
  const rows = answers.map((answer) => {
    const { text, clauses } = questions[answer.question];
    const clauseCells = clauses.map(
      (clause, at) => html`<td data-c="${frameworks[at] ?? ""}">${clause ?? "—"}</td>`,
    );
    return html`<tr><td>${renderResult(answer.result)}</td><td><b>${text}</b> ${describeAnswer(evidence, answer)}</td>${clauseCells}</tr>`;
  });
  const shortScope = {
    clusterName: scope.clusterName && shortenName(scope.clusterName),
    datacenter: scope.datacenter && shortenName(scope.datacenter),
  };
  return html`<section class="sheet first">
<h1>Backup evidence for ${formatReportScope(shortScope)}</h1>
<p class="scope">Consul snapshots${describeDatacenters(evidence)}, <b class="w">${formatReportPeriod(evidence)}</b></p>
<p class="n">Created on ${formatReportTime(madeAt)} by ${shortenName(madeBy)} with Snapkeep ${version}. “Today” means that moment. All times are in UTC.</p>
<div class="verdict ${result}">${renderIcon(result)}<p><b>${headline}</b> ${sentence}</p></div>
<table class="checks"><thead><tr><th>Result</th><th>Question</th>${frameworks.map((name) => html`<th>${name}</th>`)}</tr></thead>
<tbody>${rows}</tbody></table>
${renderFirstPageCalendar(evidence)}
<h2 class="near">Notes</h2>
<ul class="notes">${listFirstPageNotes(evidence).map((note) => html`<li>${note}</li>`)}</ul>
</section>`;
}

function describeDatacenters({ datacenters }: EvidenceReport): string {
  if (datacenters.length === 0) return "";
  return ` of ${datacenters.length > 3 ? formatCountWithNoun(datacenters.length, "datacenter") : formatAndList(datacenters.map(formatShortLabel))}`;
}

/** The box is only green if nothing is unknown. */
function describeVerdict(evidence: EvidenceReport): {
  result: AnswerResult;
  headline: string;
  sentence: string;
} {
  const { verdict, exceptions, answers, datacenters } = evidence;
  if (verdict === "empty")
    return {
      result: "unknown",
      headline: "No evidence",
      sentence: "Snapkeep has no record of any datacenter in this period.",
    };
  const listTopics = (result: AnswerResult): string[] =>
    answers.filter((answer) => answer.result === result).map(({ question }) => questions[question].topic);
  const unknownCount = listTopics("unknown").length;
  const remarks = [
    unknownCount > 0 &&
      `${formatCount(unknownCount)} ${unknownCount === 1 ? "answer is" : "answers are"} unknown.`,
    listTopics("review").length > 0 && "Deleted or unpinned snapshots need a review.",
  ].filter((remark) => remark !== false);
  if (verdict === "passed") {
    const isWaived = listTopics("not-needed").length > 0;
    const sentence =
      remarks.join(" ") ||
      (isWaived ? "All answers are met, or marked as not needed." : "All six answers are met.");
    return { result: unknownCount > 0 ? "unknown" : "met", headline: "No exceptions", sentence };
  }
  const [name, otherName] = new Set(
    relabelExceptions(evidence).flatMap(({ where }) => where.map((scope) => scope.name)),
  );
  const isInOne = datacenters.length > 1 && name !== undefined && otherName === undefined;
  const isSingle = exceptions.length === 1;
  return {
    result: "exception",
    headline: `${formatCountWithNoun(exceptions.length, "exception")}${isInOne ? `, ${isSingle ? "" : "all "}in ${shortenName(name)}` : ""}`,
    sentence: [
      `${isSingle ? "It concerns" : "They concern"} ${formatAndList(listTopics("exception"))}.`,
      ...remarks,
    ].join(" "),
  };
}
