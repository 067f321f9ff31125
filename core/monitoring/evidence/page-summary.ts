import { formatCount, formatCountWithNoun, formatShortList } from "#core/kernel/text/format-text.ts";
import type { EvidenceReport } from "./contract.ts";
import { hasMissedRpo, hasProvenRestore } from "./exceptions.ts";
import { relabelExceptions } from "./labels.ts";
import { html, type Markup } from "./markup.ts";
import {
  describeHashChain,
  formatLastDay,
  formatReportDay,
  formatReportTime,
  renderHtmlTable,
} from "./page-parts.ts";
import { renderRpoAndSafeguardNotes } from "./page-rpo-notes.ts";

type Datacenter = EvidenceReport["datacenters"][number];

/** The first page. It has a row for each kind of exception, so it doesn't grow with the number of datacenters. */
export function renderSummarySection(evidence: EvidenceReport): Markup {
  const { from, to, madeAt, madeBy, version, verdict, gaps } = evidence;
  const [headline, sentence] = describeReportResult(evidence);
  const rows = relabelExceptions(evidence).map(({ text, where }) => [
    text,
    html`<span class="where">${formatShortList(where.map(({ name }) => name))}</span>`,
  ]);
  return html`<section class="summary">
<h1>Backup evidence</h1>
<p>Consul snapshots from ${formatReportDay(from)} to ${formatLastDay(to)}, all times in UTC.<br>
<span class="n">Created on ${formatReportTime(madeAt)} by ${madeBy} with Snapkeep ${version}.</span></p>
<p class="verdict ${verdict}"><b>${headline}</b>${sentence}</p>
${rows.length === 0 ? "" : html`<h2>Exceptions</h2>${renderHtmlTable(["Exception", "Where"], rows)}`}
${renderRpoAndSafeguardNotes(evidence)}
<h2>The period in figures</h2>
${renderHtmlTable(["Figure", "Value"], buildFigureRows(evidence))}
<p class="n">Schedules, retention rules and safeguards are shown as of ${formatReportDay(madeAt)}. Each moment is judged by the RPO that applied then, with a margin of 10%, up to 90 minutes.${gaps.length === 0 ? "" : ` This report has ${formatCountWithNoun(gaps.length, "limitation")}. See “Not covered” below.`}</p>
</section>`;
}

function describeReportResult({
  verdict,
  exceptions,
  datacenters,
}: EvidenceReport): [headline: string, sentence: string] {
  if (verdict === "empty") return ["No evidence", "Snapkeep has no record of any datacenter in this period."];
  const met = datacenters.filter(
    (datacenter) => datacenter.snapshots.good > 0 && !hasMissedRpo(datacenter),
  ).length;
  const totalText = formatCountWithNoun(datacenters.length, "datacenter");
  const proven = formatCount(datacenters.filter(hasProvenRestore).length);
  return [
    verdict === "passed" ? "No exceptions" : formatCountWithNoun(exceptions.length, "exception"),
    `${formatCount(met)} of ${totalText} met the recovery point objective (RPO) at all times. A restore was proven for ${proven}.`,
  ];
}

function buildFigureRows({
  datacenters,
  people: holders,
  secrets,
  chain,
}: EvidenceReport): [string, string][] {
  const formatDatacenterSum = (count: (datacenter: Datacenter) => number) =>
    formatCount(datacenters.reduce((total, datacenter) => total + count(datacenter), 0));
  const formatRestoreCount = (isRollback: boolean) =>
    formatDatacenterSum(
      (datacenter) =>
        datacenter.restores.filter(
          (restore) => restore.state === "succeeded" && (restore.rollbackOf !== null) === isRollback,
        ).length,
    );
  const partial = formatDatacenterSum(
    (datacenter) =>
      datacenter.partialRestores.filter(({ action, outcome }) => action === "apply" && outcome === "ok")
        .length,
  );
  const passed = formatDatacenterSum(({ drills }) => drills.filter(({ state }) => state === "passed").length);
  const formatHolderCounts = (accounts: EvidenceReport["people"]) => {
    const tokens = accounts.filter(({ kind }) => kind === "token").length;
    return `${formatCountWithNoun(accounts.length - tokens, "user")}, ${formatCountWithNoun(tokens, "API token")}`;
  };
  return [
    ["Good snapshots", formatDatacenterSum(({ snapshots }) => snapshots.good)],
    [
      "Scheduled runs with a good snapshot",
      `${formatDatacenterSum(({ runs }) => runs.done)} of ${formatDatacenterSum(({ runs }) => runs.due)}`,
    ],
    [
      "Good copies that still exist",
      formatDatacenterSum(({ copies }) => copies.reduce((total, { good }) => total + good, 0)),
    ],
    ["Passed restore drills", `${passed} of ${formatDatacenterSum(({ drills }) => drills.length)}`],
    ["Successful restores", `${formatRestoreCount(false)} full, ${partial} partial`],
    ["Successful rollbacks", formatRestoreCount(true)],
    ["Can restore or delete snapshots now", formatHolderCounts(holders)],
    ["Can download secrets now", formatHolderCounts(secrets.people)],
    ["Hash chain of the audit log", describeHashChain(chain)],
  ];
}
