import { groupBy } from "#core/kernel/collections/group-by.ts";
import { formatShortList } from "#core/kernel/text/format-text.ts";
import type { EvidenceReport } from "./contract.ts";
import { formatEvidenceLabel } from "./labels.ts";
import { html, type Markup } from "./markup.ts";
import { formatReportDay, formatReportMinutes, formatReportTime, renderHtmlTable } from "./page-parts.ts";

type Row = [what: string, where: string];

/** Lists assumed RPOs, RPO changes and the safeguards that are marked as not needed. Equal rows of a fleet are merged. */
export function renderRpoAndSafeguardNotes({ datacenters, notNeeded }: EvidenceReport): Markup | "" {
  const rows = [
    ...buildAssumedRpoRows(datacenters),
    ...buildRpoChangeRows(datacenters),
    ...buildNotNeededRows(notNeeded),
  ];
  return rows.length === 0
    ? ""
    : html`<h2>RPOs and safeguards</h2>${renderHtmlTable(["Note", "Where"], rows)}`;
}

function buildAssumedRpoRows(datacenters: EvidenceReport["datacenters"]): Row[] {
  const assumed = datacenters
    .map(({ objectiveAssumedUntil: until, ...dc }) =>
      until === null ? null : { until, label: formatEvidenceLabel(dc) },
    )
    .filter((note) => note !== null);
  return [...groupBy(assumed, ({ until }) => formatReportDay(until))].map(([until, group]) => [
    `No RPO is recorded before ${until}. The time until then is judged by the first known RPO.`,
    formatShortList(group.map(({ label }) => label)),
  ]);
}

function buildRpoChangeRows(datacenters: EvidenceReport["datacenters"]): Row[] {
  const changes = datacenters.flatMap(({ objectives, ...dc }) =>
    objectives
      .map(({ from, minutes }, position) => {
        const before = objectives[position - 1]?.minutes ?? minutes;
        const text = `The RPO changed from ${formatReportMinutes(before)} to ${formatReportMinutes(minutes)} on ${formatReportDay(from)}.`;
        return before === minutes
          ? null
          : { from, text, label: `${formatEvidenceLabel(dc)} at ${formatReportTime(from).slice(-5)}` };
      })
      .filter((change) => change !== null),
  );
  changes.sort((a, b) => a.from.localeCompare(b.from));
  return [...groupBy(changes, ({ text }) => text)].map(([text, group]) => [
    text,
    formatShortList(group.map(({ label }) => label)),
  ]);
}

const buildNotNeededRows = (marks: EvidenceReport["notNeeded"]): Row[] =>
  [...groupBy(marks, ({ safeguard }) => safeguard)].map(([safeguard, group]) => [
    `Marked as not needed: ${safeguard}`,
    formatShortList(group.map(({ clusterName, at }) => `${clusterName} since ${formatReportDay(at)}`)),
  ]);

/** The first page has no room for the reasons. */
export function renderNotNeededSection({ notNeeded }: EvidenceReport): Markup | "" {
  if (notNeeded.length === 0) return "";
  return html`<h2>Safeguards marked as not needed</h2>
${renderHtmlTable(
  ["Cluster", "Safeguard", "Since", "By", "Reason"],
  notNeeded.map(({ clusterName, safeguard, at, byName, reason }) => [
    clusterName,
    safeguard,
    formatReportTime(at),
    byName,
    reason,
  ]),
)}`;
}
