import { stripSelectionSuffixes } from "#core/kernel/text/selection-suffix.ts";
import type { EvidenceReport } from "./contract.ts";
import { formatEvidenceLabel } from "./labels.ts";
import { html, type Markup } from "./markup.ts";
import {
  formatReportDay,
  formatReportMinutes,
  formatReportTime,
  type ReportCell,
  renderHtmlTable,
  renderProblemCount,
} from "./page-parts.ts";

type Datacenter = EvidenceReport["datacenters"][number];

/** The rules, figures, drills and restores of a datacenter. */
export function renderDatacenterSection(datacenter: Datacenter): Markup {
  const { runs, snapshots, copies, drills, restores } = datacenter;
  const rollbacks = restores.filter(({ rollbackOf }) => rollbackOf !== null);
  return html`<h2>${formatEvidenceLabel(datacenter)}</h2>
${renderHtmlTable(
  ["RPO now", "Schedule", "Retention"],
  [
    [
      datacenter.objectiveMinutes === null
        ? "cluster removed"
        : formatReportMinutes(datacenter.objectiveMinutes),
      datacenter.schedule ?? "none",
      datacenter.retention ?? "nothing is deleted automatically",
    ],
  ],
)}
<h3>RPO in this period</h3>
${renderHtmlTable(
  ["From", "Until", "RPO", "Longest time without a good snapshot", "Result"],
  datacenter.objectives.map(({ from, until, minutes, longestGapMinutes, isMet }) => [
    formatReportTime(from),
    formatReportTime(until),
    formatReportMinutes(minutes),
    formatReportMinutes(longestGapMinutes),
    isMet ? "met" : html`<span class="bad">missed</span>`,
  ]),
)}
${datacenter.objectiveAssumedUntil === null ? "" : html`<p class="n">No RPO is recorded before ${formatReportTime(datacenter.objectiveAssumedUntil)}, so the first known one is used.</p>`}
<h3>Scheduled snapshots</h3>
${renderHtmlTable(
  [
    "Due",
    "Taken",
    "Taken late",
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
      renderProblemCount(runs.stale),
      renderProblemCount(runs.failed),
      renderProblemCount(runs.missed),
      renderProblemCount(runs.skipped),
      formatReportMinutes(snapshots.longestGapMinutes),
    ],
  ],
)}
${
  runs.causes.length === 0
    ? ""
    : renderHtmlTable(
        ["Cause", "Runs"],
        runs.causes.map(({ text, count }) => [text, count]),
      )
}
<p>Days without a good snapshot${datacenter.addedAt === null ? "" : ` since the cluster was added on ${formatReportDay(datacenter.addedAt)}`}${datacenter.removedAt === null ? "" : ` until it was removed on ${formatReportDay(datacenter.removedAt)}`}: ${snapshots.daysWithout.length === 0 ? "none" : snapshots.daysWithout.map(formatDayRange).join(", ")}.</p>
<h3>Deleted snapshots</h3>
${renderDeletedTable(datacenter.deleted)}
<h3>Archives and copies</h3>
${renderHtmlTable(
  ["Location", "Good", "Damaged or missing", "Fully verified in this period"],
  [
    ["Good snapshots taken", snapshots.good, "", ""],
    ["Archives on the Snapkeep host", "", renderProblemCount(snapshots.corrupt), snapshots.checked],
    ...copies.map((copy) => [copy.destination, copy.good, renderProblemCount(copy.bad), copy.checked]),
  ],
)}
<h3>Restore drills</h3>
${renderHtmlTable(
  ["Time", "Result", "Records", "Duration", "By"],
  drills.map((drill) => [
    formatReportTime(drill.at),
    renderResult(drill),
    describeRecords(drill),
    formatSeconds(drill.durationMs),
    drill.byName,
  ]),
)}
<h3>Restores</h3>
${renderRestoresTable(restores.filter(({ rollbackOf }) => rollbackOf === null))}
${rollbacks.length === 0 ? "" : html`<h3>Rollbacks</h3>${renderRestoresTable(rollbacks)}`}
<h3>Partial restores</h3>
${renderHtmlTable(
  ["Time", "Action", "Selected", "Result", "By", "Approved by", "Reason"],
  datacenter.partialRestores.map(({ at, action, selected, outcome, text, byName, approvedBy, reason }) => [
    formatReportTime(at),
    action === "undo" ? "undo" : "restore",
    [...new Set(selected.map(stripSelectionSuffixes))].join(", "),
    outcome === "ok" ? (text ?? "") : html`<span class="bad">${outcome ?? "running"}</span><br>${text ?? ""}`,
    byName,
    approvedBy ?? "not required",
    reason,
  ]),
)}`;
}

export const renderDeletedTable = (deleted: Datacenter["deleted"]): Markup =>
  renderHtmlTable(
    ["Deleted by", "Count", "Snapshots"],
    deleted.map(({ byName, count, newest }) => [
      byName,
      count,
      `${newest.join(", ")}${count > newest.length ? ` and ${count - newest.length} more` : ""}`,
    ]),
  );

const renderRestoresTable = (restores: Datacenter["restores"]): Markup =>
  renderHtmlTable(
    ["Time", "ID", "Result", "Records", "Duration", "By", "Approved by", "Reason"],
    restores.map((restore) => [
      formatReportTime(restore.at),
      restore.rollbackOf === null ? restore.id : `${restore.id}, rolls back ${restore.rollbackOf}`,
      renderResult(restore),
      describeRecords(restore),
      formatSeconds(restore.durationMs),
      restore.byName,
      restore.approvedBy ?? "not required",
      restore.reason,
    ]),
  );

const formatDayRange = ({ from, to }: { from: string; to: string }): string =>
  from === to ? from : `${from} to ${to}`;
const formatSeconds = (ms: number | null): string => (ms === null ? "" : `${Math.round(ms / 100) / 10} s`);
const describeRecords = ({ records: recordCounts }: Datacenter["drills"][number]): string =>
  recordCounts === null
    ? "not compared"
    : `${recordCounts.wanted}, ${recordCounts.different === 0 ? "all match the snapshot" : `${recordCounts.different} different`}`;
const renderResult = ({ state, text }: Datacenter["drills"][number]): ReportCell =>
  ["passed", "succeeded"].includes(state)
    ? state
    : html`<span class="bad">${state}</span>${text === null ? "" : html`<br>${text}`}`;
