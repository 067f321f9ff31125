import { setImmediate as nextTurn } from "node:timers/promises";
import { sumBy, sumField } from "#core/kernel/collections/sum.ts";
import { formatCount, formatCountWithNoun } from "#core/kernel/text/format-text.ts";
import type { EvidenceReport } from "../contract.ts";
import { formatReportScope, relabelExceptions } from "../labels.ts";
import { type AnswerResult, answerResults, firstCopyDays } from "../names.ts";
import { renderAccountsSection, renderDisclosuresSection } from "./access.ts";
import { createReportLaneRenderer, firstPageStripsMax, renderStrip } from "./calendar.ts";
import { renderDatacenterSection } from "./datacenter.ts";
import { renderDeletionsSection } from "./deletions.ts";
import { renderDestinationsSection } from "./destinations.ts";
import { renderAlertsSections, renderChangesSection } from "./events.ts";
import { html, type Markup } from "./markup.ts";
import { formatReportPeriod, formatReportTime, renderHtmlTable, renderResult } from "./parts.ts";
import { iconSymbols, renderStyle } from "./style.ts";
import { renderSummarySection } from "./summary.ts";

const resultMeanings: Record<AnswerResult, string> = {
  exception: "a rule wasn't met",
  review: "only a person can judge it",
  unknown: "there is no record",
  "not-needed": "marked by an administrator",
  met: "it is on record",
};

/** Renders the report as a single file for screen and print, without scripts. */
export async function renderEvidencePage(evidence: EvidenceReport): Promise<string> {
  const title = `Backup evidence for ${formatReportScope(evidence.scope)}, ${formatReportPeriod(evidence)}`;
  const hasMergedStrips = evidence.datacenters.length > firstPageStripsMax;
  const strips: Markup[] = [];
  const datacenters: Markup[] = [];
  for (const datacenter of evidence.datacenters) {
    if (hasMergedStrips) strips.push(renderStrip(evidence, datacenter));
    datacenters.push(renderDatacenterSection(datacenter, evidence.notNeeded));
    await nextTurn();
  }
  return html`<!doctype html>
<html lang="en">
<head>
<meta charset="utf-8">
<meta name="viewport" content="width=device-width,initial-scale=1">
<title>${title}</title>
<style>${renderStyle(title)}</style>
</head>
<body>
${iconSymbols}
${renderSummarySection(evidence)}
<section class="sheet rest">
${renderExceptionsSection(evidence)}
${hasMergedStrips ? html`${createReportLaneRenderer(evidence).renderAxis()}${strips}` : ""}
<h2>Datacenters</h2>
<p>${describeTotals(evidence)}</p>
${datacenters}
${renderAlertsSections(evidence)}
${renderDestinationsSection(evidence)}
${renderAccountsSection(evidence)}
${renderDeletionsSection(evidence)}
${renderDisclosuresSection(evidence)}
${renderChangesSection(evidence)}
${renderLimitsSection(evidence)}
${renderReviewSection(evidence)}
</section>
</body>
</html>
`.text;
}

function renderExceptionsSection(evidence: EvidenceReport): Markup | "" {
  const rows = relabelExceptions(evidence).map(({ text, where }) => [
    text,
    where.map(({ name, count }) => (count === 1 ? name : `${name} (${count})`)).join(", "),
  ]);
  return rows.length === 0
    ? ""
    : html`<h2>All exceptions</h2>${renderHtmlTable(["Exception", "Where"], rows)}`;
}

function describeTotals({ datacenters }: EvidenceReport): string {
  const drills = datacenters.flatMap((dc) => dc.drills);
  const restores = datacenters.flatMap((dc) => dc.restores).filter(({ state }) => state === "succeeded");
  const rollbackCount = restores.filter(({ rollbackOf }) => rollbackOf !== null).length;
  const partialCount = datacenters
    .flatMap((dc) => dc.partialRestores)
    .filter(({ action, outcome }) => action === "apply" && outcome === "ok").length;
  const totals = [
    formatCountWithNoun(
      sumBy(datacenters, ({ snapshots }) => snapshots.good),
      "good snapshot",
    ),
    `${formatCountWithNoun(
      sumBy(datacenters, ({ copies }) => sumField(copies, "good")),
      "good copy",
      "good copies",
    )} on record today`,
    `${formatCount(drills.filter(({ state }) => state === "passed").length)} of ${formatCountWithNoun(drills.length, "drill")} passed`,
    formatCountWithNoun(restores.length - rollbackCount, "successful full restore"),
    formatCountWithNoun(partialCount, "partial restore"),
  ];
  return `In total: ${totals.join(", ")}, and ${formatCountWithNoun(rollbackCount, "rollback")}.`;
}

function renderLimitsSection({ gaps, datacenters }: EvidenceReport): Markup {
  const hasUnknownCopies = datacenters.some(({ calendar }) =>
    calendar.offHost.some(({ state }) => state === "unknown"),
  );
  const limits = [
    ...gaps,
    ...(hasUnknownCopies
      ? [
          "Snapkeep records its safeguards while it runs, since version 2.0, and keeps those records for 400 days. Any other time is unknown, unless a recorded copy, a drill or a restore covers it.",
        ]
      : []),
    `Each moment is judged by the RPO that applied then, with a margin of 10%, up to 90 minutes. An off-host copy is recent within the RPO, and while its snapshot is the latest one. A new datacenter gets ${firstCopyDays} days for its first copy, and as long as a proof counts for its first drill.`,
    "Schedules, retention rules, encryption, locks, the damage of copies and two-factor authentication are only known for today.",
    "Snapkeep doesn't know where a destination is physically, or who can read it or the Snapkeep host's disks.",
    "This report is evidence, and doesn't prove compliance. Its clauses are from SOC 2, ISO/IEC 27001:2022 annex A, DORA (Regulation (EU) 2022/2554) and NIS2 (Implementing Regulation (EU) 2024/2690, annex).",
  ];
  return html`<h2>Limits</h2><ul class="notes">${limits.map((limit) => html`<li>${limit}</li>`)}</ul>
<p class="key">${answerResults.map((result) => html`<span>${renderResult(result)} (${resultMeanings[result]})</span>`)}</p>`;
}

function renderReviewSection({ chain, reviewer, note }: EvidenceReport): Markup {
  const { state, archivesElsewhere, lastEntry, head, checkedAt } = chain;
  const elsewhere =
    archivesElsewhere === 0
      ? ""
      : `, without ${formatCountWithNoun(archivesElsewhere, "archive file")} on other hosts`;
  return html`<div class="end"><h2>Audit log and review</h2>
<p>On ${formatReportTime(checkedAt)}, the hash chain was ${state}${elsewhere}. Its last entry is ${lastEntry ?? "none"}.<br><code>${head ?? ""}</code></p>
<p class="n">To check the log offline, stop Snapkeep or copy its data folder, and run <code>snapkeep audit verify</code>. The log has an entry with
the SHA-256 of this file: compare it with the output of <code>sha256sum</code>.</p>
${note === "" ? "" : html`<h4>The reviewer's note</h4><p class="lines">${note}</p>`}
<div class="sign"><p>${reviewer === "" ? "Reviewer" : reviewer}</p><p>Date and signature</p></div></div>`;
}
