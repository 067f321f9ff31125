import { setImmediate as nextTurn } from "node:timers/promises";
import { withLabel } from "#core/kernel/datacenter-label.ts";
import { formatAndList } from "#core/kernel/words.ts";
import { editText } from "#core/platform/audit/contract.ts";
import type { Evidence } from "./contract.ts";
import { labelledExceptions, labelOf } from "./labels.ts";
import { html, type Markup, raw } from "./markup.ts";
import { datacenterPart, deletedTable } from "./page-datacenter.ts";
import { chainWords, day, lastDay, table, time } from "./page-parts.ts";
import { notNeededPart } from "./page-standards.ts";
import { summaryPart } from "./page-summary.ts";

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
export async function evidencePage(found: Evidence): Promise<string> {
  const { from, to, gaps, exceptions, chain, reviewer, note } = found;
  const datacenters: Markup[] = [];
  for (const one of found.datacenters) {
    datacenters.push(datacenterPart(one));
    await nextTurn();
  }
  return html`<!doctype html>
<html lang="en">
<head>
<meta charset="utf-8">
<meta name="viewport" content="width=device-width,initial-scale=1">
<title>Backup evidence, ${day(from)} to ${lastDay(to)}</title>
<style>${raw(css)}</style>
</head>
<body>
${summaryPart(found)}
${gaps.length === 0 ? "" : html`<h2>Not covered</h2><ul>${gaps.map((gap) => html`<li>${gap}</li>`)}</ul>`}
${exceptions.length === 0 ? "" : html`<h2>All exceptions</h2>${labelledExceptions(found).map(exceptionPart)}`}
${notNeededPart(found)}
${alertsPart(found)}
<h2>Related controls</h2>
<p class="n">These figures are evidence. They don't prove compliance.</p>
${table(["Control", "Figures"], controls)}
<h2>Changes to settings and permissions</h2>
${table(
  ["Entry", "Time", "Change"],
  found.changes.map((change) => [change.entry, time(change.at), changeCell(change)]),
)}
${holdersPart(found, found, "restore or delete snapshots", "An API token never has more permissions than the user who created it.")}
${holdersPart(found, found.secrets, "download secrets", secretsNote)}
${disclosuresPart(found)}
${datacenters}
${found.deletedOthers.length === 0 ? "" : html`<h2>Deleted snapshots without a datacenter</h2>${deletedTable(found.deletedOthers)}`}
<h2>Audit log</h2>
${table(
  ["Hash chain", "Last entry", "Hash", "Checked"],
  [
    [
      chainWords(chain),
      chain.lastEntry ?? "none",
      html`<code>${chain.head ?? ""}</code>`,
      time(chain.checkedAt),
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

const exceptionPart = ({ text, where }: Evidence["exceptions"][number]): Markup =>
  html`<h3>${text}</h3><p>${where.map(({ name, count }) => (count === 1 ? name : `${name} (${count})`)).join(", ")}</p>`;

function changeCell({ sentence, edits, silenced, reason }: Evidence["changes"][number]): Markup {
  const lines = [
    ...edits.map(editText),
    ...(silenced === null ? [] : [`Set from ${time(silenced.from)} until ${time(silenced.until)}`]),
    ...(reason === "" ? [] : [`Reason: ${reason}`]),
  ];
  return html`${sentence}.${lines.map((line) => html`<br><span class="n">${line}</span>`)}`;
}

function alertsPart({ losses, criticalAlerts }: Evidence): Markup {
  const times = (one: { since: string; endedAt: string | null }) => [
    time(one.since),
    one.endedAt === null ? "still active" : time(one.endedAt),
  ];
  return html`<h2>Losses</h2>
${table(
  ["Datacenter", "Alert", "Raised", "Closed", "Marked as intended"],
  losses.map((one) => [
    labelOf(one),
    withLabel(one.title, one, labelOf(one)),
    ...times(one),
    one.intended
      .map(({ byName, reason }) => `by ${byName}${reason === "" ? "" : `: ${reason}`}`)
      .join("; ") || "no",
  ]),
)}
<h2>Other critical alerts</h2>
${table(
  ["Where", "Alert", "Count", "First raised", "Last closed"],
  criticalAlerts.map((one) => [
    labelOf(one),
    withLabel(one.title, one, labelOf(one)),
    one.count,
    ...times(one),
  ]),
)}`;
}

function disclosuresPart({ disclosures }: Evidence): Markup {
  return html`<h2>Who downloaded or revealed secrets</h2>
<p class="n">A restore into another datacenter copies secrets there. An interrupted download may have sent secrets, too. The audit log has each entry.</p>
${table(
  ["Name", "Action", "Cluster", "Datacenter", "Completed", "Interrupted", "First", "Last"],
  disclosures.map((one) => [
    one.requestedBy === undefined
      ? one.byName
      : `${one.byName}, who approved requests by ${formatAndList(one.requestedBy)}`,
    one.route === undefined ? one.action : `restore from ${one.route}`,
    one.clusterName ?? "none",
    one.datacenter ?? "unknown",
    one.completed,
    one.interrupted,
    time(one.firstAt),
    time(one.lastAt),
  ]),
)}`;
}

function holdersPart(
  { from, to, madeAt }: Evidence,
  { rolesHeld, people: holders }: Evidence["secrets"],
  action: string,
  note: string,
): Markup {
  const atEnd = to > madeAt ? "still active" : `after ${lastDay(to)}`;
  const kindWords = { token: "API token", person: "user" };
  return html`<h2>Who could ${action}</h2>
<p class="n">From ${day(from)} to ${lastDay(to)}. ${note}</p>
${table(
  ["Name", "Type", "Role", "From", "Until"],
  rolesHeld.map(({ name, kind, role, ...held }) => [
    name,
    kindWords[kind],
    role,
    held.from === null ? `before ${day(from)}` : time(held.from),
    held.until === null ? atEnd : time(held.until),
  ]),
)}
<h2>Who can ${action} now</h2>
<p class="n">As of ${time(madeAt)}.</p>
${table(
  ["Name", "Type", "Roles"],
  holders.map(({ name, kind, roles }) => [name, kindWords[kind], roles.join(", ")]),
)}`;
}
