import type { Evidence } from "./contract.ts";
import { html, type Markup, raw } from "./markup.ts";

type Datacenter = Evidence["datacenters"][number];
type Cell = string | number | Markup;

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
body{font:14px/1.5 system-ui,sans-serif;color:#14171c;max-width:960px;margin:32px auto;padding:0 24px}
h1{font-size:24px;margin:0}h2{font-size:18px;margin:32px 0 8px;break-after:avoid}h3{font-size:14px;margin:16px 0 4px;break-after:avoid}
table{border-collapse:collapse;width:100%;margin:4px 0 12px}th,td{text-align:left;vertical-align:top;padding:4px 12px 4px 0;border-bottom:1px solid #d8dce2;overflow-wrap:anywhere}
th{font-weight:600;overflow-wrap:normal}tr{break-inside:avoid}.n{color:#59616d}.bad{color:#b3261e;font-weight:600}
.sign{display:grid;grid-template-columns:1fr 1fr;gap:24px;margin-top:24px}.sign p{border-top:1px solid #14171c;padding-top:4px;margin-top:48px}
code{font:12px ui-monospace,monospace;overflow-wrap:anywhere}
@page{size:A4;margin:16mm}@media print{body{margin:0;max-width:none;padding:0}}`;

/** Renders the report as a single file for screen and print. */
export function evidencePage(found: Evidence): string {
  const { from, to, madeAt, madeBy, version, gaps, datacenters, changes, chain, reviewer, note } = found;
  const lastDay = day(new Date(Date.parse(to) - 1).toISOString());
  const atEnd = to > madeAt ? "still has it" : `after ${lastDay}`;
  return html`<!doctype html>
<html lang="en">
<head>
<meta charset="utf-8">
<meta name="viewport" content="width=device-width,initial-scale=1">
<title>Backup evidence, ${day(from)} to ${lastDay}</title>
<style>${raw(css)}</style>
</head>
<body>
<h1>Backup evidence</h1>
<p>Consul snapshots from ${day(from)} to ${lastDay}, all times in UTC.<br>
<span class="n">Made on ${time(madeAt)} by ${madeBy} with Snapkeep ${version}.</span></p>
${gaps.length === 0 ? "" : html`<h2>Not covered</h2><ul>${gaps.map((gap) => html`<li>${gap}</li>`)}</ul>`}
<h2>Evidence for</h2>
<p class="n">These figures are evidence. They don't prove compliance.</p>
${table(["Control", "Figures"], controls)}
${datacenters.map(datacenterPart)}
${found.deletedOthers.length === 0 ? "" : html`<h2>Deleted snapshots without a datacenter</h2>${deletedTable(found.deletedOthers)}`}
<h2>Changes of rules and rights</h2>
${table(
  ["Entry", "Time", "By", "Action", "Target"],
  changes.map(({ entry, at, byName, action, target }) => [entry, time(at), byName, action, target]),
)}
<h2>Who could restore or delete snapshots</h2>
<p class="n">From ${day(from)} to ${lastDay}. An API token never has more permissions than the user who created it.</p>
${table(
  ["Name", "Kind", "Role", "From", "Until"],
  found.rolesHeld.map(({ name, kind, role, ...held }) => [
    name,
    kind === "token" ? "API token" : "user",
    role,
    held.from === null ? `before ${day(from)}` : time(held.from),
    held.until === null ? atEnd : time(held.until),
  ]),
)}
<h2>Who can restore or delete snapshots now</h2>
<p class="n">As of ${time(madeAt)}.</p>
${table(
  ["Name", "Kind", "Roles"],
  found.people.map(({ name, kind, roles }) => [
    name,
    kind === "token" ? "API token" : "user",
    roles.join(", "),
  ]),
)}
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

function datacenterPart(one: Datacenter): Markup {
  const { runs, snapshots, copies, drills, restores } = one;
  return html`<h2>${one.datacenter} in ${one.clusterName}</h2>
${table(
  ["Objective", "Schedule", "Retention"],
  [
    [
      one.objectiveMinutes === null ? "cluster removed" : span(one.objectiveMinutes),
      one.schedule ?? "none",
      one.retention ?? "nothing is deleted automatically",
    ],
  ],
)}
<h3>Scheduled snapshots</h3>
${table(
  [
    "Due",
    "Taken",
    "of these late",
    "Stale",
    "Failed",
    "Missed",
    "Skipped",
    "Longest time without a good snapshot",
  ],
  [
    [
      runs.due,
      runs.done,
      runs.late,
      bad(runs.stale),
      bad(runs.failed),
      bad(runs.missed),
      bad(runs.skipped),
      span(snapshots.longestGapMinutes),
    ],
  ],
)}
${
  runs.causes.length === 0
    ? ""
    : table(
        ["Cause", "Runs"],
        runs.causes.map(({ text, count }) => [text, count]),
      )
}
<p>Days without a good snapshot${one.addedAt === null ? "" : ` since the cluster was added on ${day(one.addedAt)}`}${one.removedAt === null ? "" : ` until it was removed on ${day(one.removedAt)}`}: ${snapshots.daysWithout.length === 0 ? "none" : snapshots.daysWithout.map(daysWords).join(", ")}.</p>
<h3>Deleted snapshots</h3>
${deletedTable(one.deleted)}
<h3>Archives and copies</h3>
${table(
  ["Place", "Good", "Damaged or missing", "Read in full in this period"],
  [
    ["Good snapshots taken", snapshots.good, "", ""],
    ["Archives on the Snapkeep host", "", bad(snapshots.corrupt), snapshots.checked],
    ...copies.map((copy) => [copy.destination, copy.good, bad(copy.bad), copy.checked]),
  ],
)}
<h3>Restore drills</h3>
${table(
  ["Time", "Result", "Records", "Duration", "By"],
  drills.map((drill) => [
    time(drill.at),
    result(drill),
    records(drill),
    seconds(drill.durationMs),
    drill.byName,
  ]),
)}
<h3>Restores</h3>
${table(
  ["Time", "Result", "Records", "Duration", "By", "Approved by", "Reason"],
  restores.map((restore) => [
    time(restore.at),
    result(restore),
    records(restore),
    seconds(restore.durationMs),
    restore.byName,
    restore.approvedBy ?? "not required",
    restore.reason,
  ]),
)}
<h3>Partial restores</h3>
${table(
  ["Time", "Action", "Selected", "Result", "Started by", "Approved by", "Reason"],
  one.partialRestores.map(({ at, action, selected, outcome, text, byName, approvedBy, reason }) => [
    time(at),
    action === "undo" ? "undo" : "restore",
    selected.join(", "),
    outcome === "ok" ? (text ?? "") : html`<span class="bad">${outcome ?? "running"}</span><br>${text ?? ""}`,
    byName,
    approvedBy ?? "not required",
    reason,
  ]),
)}`;
}

const deletedTable = (deleted: Datacenter["deleted"]): Markup =>
  table(
    ["Deleted by", "Number", "Snapshots"],
    deleted.map(({ byName, count, newest }) => [
      byName,
      count,
      `${newest.join(", ")}${count > newest.length ? ` and ${count - newest.length} more` : ""}`,
    ]),
  );

function table(heads: readonly string[], rows: readonly (readonly Cell[])[]): Markup {
  if (rows.length === 0) return html`<p class="n">None.</p>`;
  return html`<table><thead><tr>${heads.map((head) => html`<th>${head}</th>`)}</tr></thead>
<tbody>${rows.map((row) => html`<tr>${row.map((cell) => html`<td>${cell}</td>`)}</tr>`)}</tbody></table>`;
}

const daysWords = ({ from, to }: { from: string; to: string }): string =>
  from === to ? from : `${from} to ${to}`;
const day = (at: string): string => at.slice(0, 10);
const time = (at: string): string => at.slice(0, 16).replace("T", " ");
const bad = (count: number): Cell => (count === 0 ? 0 : html`<span class="bad">${count}</span>`);
const span = (minutes: number): string =>
  minutes < 120 ? `${minutes} min` : `${Math.round(minutes / 6) / 10} h`;
const seconds = (ms: number | null): string => (ms === null ? "" : `${Math.round(ms / 100) / 10} s`);
const records = ({ records: found }: Datacenter["drills"][number]): string =>
  found === null
    ? "not compared"
    : `${found.wanted}, ${found.different === 0 ? "all as in the snapshot" : `${found.different} different`}`;
const result = ({ state, text }: Datacenter["drills"][number]): Cell =>
  ["passed", "succeeded"].includes(state)
    ? state
    : html`<span class="bad">${state}</span>${text === null ? "" : html`<br>${text}`}`;

const chainWords = ({ state, archivesElsewhere }: Evidence["chain"]): string =>
  archivesElsewhere === 0 ? state : `${state}, without ${archivesElsewhere} archive files on other hosts`;
