import { setImmediate as nextTurn } from "node:timers/promises";
import { insertDatacenterLabel } from "#core/kernel/text/datacenter-label.ts";
import { formatAndList } from "#core/kernel/text/format-text.ts";
import { formatAuditEdit } from "#core/platform/audit/contract.ts";
import type { EvidenceReport } from "./contract.ts";
import { formatEvidenceLabel, relabelExceptions } from "./labels.ts";
import { html, type Markup, markAsSafeHtml } from "./markup.ts";
import { renderDatacenterSection, renderDeletedTable } from "./page-datacenter.ts";
import {
  describeHashChain,
  formatLastDay,
  formatReportDay,
  formatReportTime,
  renderHtmlTable,
} from "./page-parts.ts";
import { renderNotNeededSection } from "./page-rpo-notes.ts";
import { renderSummarySection } from "./page-summary.ts";

/** The rules that the report supports. Only an auditor can decide about compliance. */
const controls: readonly [control: string, figures: string][] = [
  [
    "NIS2, Implementing Regulation (EU) 2024/2690, annex 4.2 (backup and redundancy)",
    "runs, copies, checks, drills",
  ],
  [
    "DORA, Regulation (EU) 2022/2554, article 12 (backup, restoration and recovery)",
    "rules, runs, copies, drills, restores",
  ],
  ["SOC 2, A1.3 (recovery tests)", "drills, restores"],
  ["ISO/IEC 27001:2022, A.8.13 (information backup)", "rules, runs, copies, checks, drills"],
];

const css = `
body{font:14px/1.5 system-ui,sans-serif;color:#14171c;background:#fff;max-width:960px;margin:32px auto;padding:0 24px}
h1{font-size:24px;margin:0}h2{font-size:18px;margin:32px 0 8px;break-after:avoid}h3{font-size:14px;margin:16px 0 4px;break-after:avoid}
table{border-collapse:collapse;width:100%;margin:4px 0 12px}th,td{text-align:left;vertical-align:top;padding:4px 12px 4px 0;border-bottom:1px solid #d8dce2;overflow-wrap:anywhere}
th{font-weight:600;overflow-wrap:normal}tr{break-inside:avoid}.n{color:#59616d}.bad{color:#b3261e;font-weight:600}
.sign{display:grid;grid-template-columns:1fr 1fr;gap:24px;margin-top:24px}.sign p{border-top:1px solid #14171c;padding-top:4px;margin-top:48px}
code{font:12px ui-monospace,monospace;overflow-wrap:anywhere}
.t{overflow-x:auto}td:first-child{min-width:6em}
.verdict{border-left:4px solid;padding:8px 12px;margin:16px 0;background:#f4f5f7;font-size:16px}.verdict b{display:block;font-size:18px}
.passed{border-color:#1a7f37}.exceptions{border-color:#b3261e}.empty{border-color:#59616d}
.summary h2{margin-top:20px}.summary td:first-child{width:48%}
.where{display:-webkit-box;-webkit-box-orient:vertical;-webkit-line-clamp:2;overflow:hidden}
@media screen and (max-width:640px){body{padding:0 12px;margin:16px auto}th,td{overflow-wrap:break-word}.where{display:block}}
@page{size:A4;margin:16mm}@media print{body{margin:0;max-width:none;padding:0;font-size:12px}.t{overflow:visible}
.summary{break-after:page;font-size:11px;line-height:1.3}.summary h2{font-size:14px;margin:14px 0 4px}.summary :is(th,td){padding-block:2px}
.verdict{font-size:13px;margin:12px 0}}`;

/** Renders the report as a single file for screen and print. */
export async function renderEvidencePage(evidence: EvidenceReport): Promise<string> {
  const { from, to, gaps, exceptions, chain, reviewer, note } = evidence;
  const datacenters: Markup[] = [];
  for (const datacenter of evidence.datacenters) {
    datacenters.push(renderDatacenterSection(datacenter));
    await nextTurn();
  }
  return html`<!doctype html>
<html lang="en">
<head>
<meta charset="utf-8">
<meta name="viewport" content="width=device-width,initial-scale=1">
<title>Backup evidence, ${formatReportDay(from)} to ${formatLastDay(to)}</title>
<style>${markAsSafeHtml(css)}</style>
</head>
<body>
${renderSummarySection(evidence)}
${gaps.length === 0 ? "" : html`<h2>Not covered</h2><ul>${gaps.map((gap) => html`<li>${gap}</li>`)}</ul>`}
${exceptions.length === 0 ? "" : html`<h2>All exceptions</h2>${relabelExceptions(evidence).map(renderException)}`}
${renderNotNeededSection(evidence)}
${renderAlertsSection(evidence)}
<h2>Related controls</h2>
<p class="n">These figures are evidence. They don't prove compliance.</p>
${renderHtmlTable(["Control", "Figures"], controls)}
<h2>Changes to settings and permissions</h2>
${renderHtmlTable(
  ["Entry", "Time", "Change"],
  evidence.changes.map((change) => [change.entry, formatReportTime(change.at), renderChangeCell(change)]),
)}
${renderHoldersSection(evidence, evidence, "restore or delete snapshots", "An API token never has more permissions than the user who created it.")}
${renderHoldersSection(evidence, evidence.secrets, "download secrets", secretsNote)}
${renderDisclosuresSection(evidence)}
${datacenters}
${evidence.deletedOthers.length === 0 ? "" : html`<h2>Deleted snapshots without a datacenter</h2>${renderDeletedTable(evidence.deletedOthers)}`}
<h2>Audit log</h2>
${renderHtmlTable(
  ["Hash chain", "Last entry", "Hash", "Checked"],
  [
    [
      describeHashChain(chain),
      chain.lastEntry ?? "none",
      html`<code>${chain.head ?? ""}</code>`,
      formatReportTime(chain.checkedAt),
    ],
  ],
)}
<p>To check the log offline, stop Snapkeep or copy its data folder, and run <code>snapkeep audit verify</code>. The log has an entry with
the SHA-256 of this file: compare it with the output of <code>sha256sum</code>.</p>
<h2>Review</h2>
${note === "" ? "" : html`<p>${note}</p>`}
<div class="sign"><p>${reviewer === "" ? "Reviewer" : reviewer}</p><p>Date and signature</p></div>
</body>
</html>
`.text;
}

const secretsNote =
  "An archive contains all ACL tokens and keys of its datacenter. A backup token receives the archive of each snapshot that it takes. Snapkeep doesn't know who can read its disks or its destinations.";

const renderException = ({ text, where }: EvidenceReport["exceptions"][number]): Markup =>
  html`<h3>${text}</h3><p>${where.map(({ name, count }) => (count === 1 ? name : `${name} (${count})`)).join(", ")}</p>`;

function renderChangeCell({ sentence, edits, silenced, reason }: EvidenceReport["changes"][number]): Markup {
  const lines = [
    ...edits.map(formatAuditEdit),
    ...(silenced === null
      ? []
      : [`Set from ${formatReportTime(silenced.from)} until ${formatReportTime(silenced.until)}`]),
    ...(reason === "" ? [] : [`Reason: ${reason}`]),
  ];
  return html`${sentence}.${lines.map((line) => html`<br><span class="n">${line}</span>`)}`;
}

function renderAlertsSection({ losses, criticalAlerts }: EvidenceReport): Markup {
  const formatAlertTimes = (alert: { since: string; endedAt: string | null }) => [
    formatReportTime(alert.since),
    alert.endedAt === null ? "still active" : formatReportTime(alert.endedAt),
  ];
  return html`<h2>Losses</h2>
${renderHtmlTable(
  ["Datacenter", "Alert", "Raised", "Closed", "Marked as intended"],
  losses.map((loss) => [
    formatEvidenceLabel(loss),
    insertDatacenterLabel(loss.title, loss, formatEvidenceLabel(loss)),
    ...formatAlertTimes(loss),
    loss.intended
      .map(({ byName, reason }) => `by ${byName}${reason === "" ? "" : `: ${reason}`}`)
      .join("; ") || "no",
  ]),
)}
<h2>Other critical alerts</h2>
${renderHtmlTable(
  ["Where", "Alert", "Count", "First raised", "Last closed"],
  criticalAlerts.map((alert) => [
    formatEvidenceLabel(alert),
    insertDatacenterLabel(alert.title, alert, formatEvidenceLabel(alert)),
    alert.count,
    ...formatAlertTimes(alert),
  ]),
)}`;
}

function renderDisclosuresSection({ disclosures }: EvidenceReport): Markup {
  return html`<h2>Who downloaded or revealed secrets</h2>
<p class="n">A restore into another datacenter copies secrets there. An interrupted download may have sent secrets, too. The audit log has each entry.</p>
${renderHtmlTable(
  ["Name", "Action", "Cluster", "Datacenter", "Completed", "Interrupted", "First", "Last"],
  disclosures.map((disclosure) => [
    disclosure.requestedBy === undefined
      ? disclosure.byName
      : `${disclosure.byName}, who approved requests by ${formatAndList(disclosure.requestedBy)}`,
    disclosure.route === undefined ? disclosure.action : `restore from ${disclosure.route}`,
    disclosure.clusterName ?? "none",
    disclosure.datacenter ?? "unknown",
    disclosure.completed,
    disclosure.interrupted,
    formatReportTime(disclosure.firstAt),
    formatReportTime(disclosure.lastAt),
  ]),
)}`;
}

function renderHoldersSection(
  { from, to, madeAt }: EvidenceReport,
  { rolesHeld, people: holders }: EvidenceReport["secrets"],
  action: string,
  note: string,
): Markup {
  const atEnd = to > madeAt ? "still active" : `after ${formatLastDay(to)}`;
  const kindLabels = { token: "API token", person: "user" };
  return html`<h2>Who could ${action}</h2>
<p class="n">From ${formatReportDay(from)} to ${formatLastDay(to)}. ${note}</p>
${renderHtmlTable(
  ["Name", "Type", "Role", "From", "Until"],
  rolesHeld.map(({ name, kind, role, ...held }) => [
    name,
    kindLabels[kind],
    role,
    held.from === null ? `before ${formatReportDay(from)}` : formatReportTime(held.from),
    held.until === null ? atEnd : formatReportTime(held.until),
  ]),
)}
<h2>Who can ${action} now</h2>
<p class="n">As of ${formatReportTime(madeAt)}.</p>
${renderHtmlTable(
  ["Name", "Type", "Roles"],
  holders.map(({ name, kind, roles }) => [name, kindLabels[kind], roles.join(", ")]),
)}`;
}
