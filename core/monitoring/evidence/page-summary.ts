import { formatCount, formatShortList, pluralize } from "#core/kernel/text/format-text.ts";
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
import { renderStandardsSection } from "./page-rpo-notes.ts";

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
${renderStandardsSection(evidence)}
<h2>The period in figures</h2>
${renderHtmlTable(["Figure", "Value"], buildFigureRows(evidence))}
<p class="n">Schedules, retention rules and safeguards are shown as of ${formatReportDay(madeAt)}. Each moment is judged by the RPO that applied then, with a margin of 10%, up to 90 minutes.${gaps.length === 0 ? "" : ` This report has ${pluralize(gaps.length, "limitation")}. See “Not covered” below.`}</p>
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
  const totalText = pluralize(datacenters.length, "datacenter");
  const proven = formatCount(datacenters.filter(hasProvenRestore).length);
  return [
    verdict === "passed" ? "No exceptions" : pluralize(exceptions.length, "exception"),
    `${formatCount(met)} of ${totalText} met the recovery point objective (RPO) at all times. A restore was proven for ${proven}.`,
  ];
}

function buildFigureRows({
  datacenters,
  people: holders,
  secrets,
  chain,
}: EvidenceReport): [string, string][] {
  const sum = (count: (datacenter: Datacenter) => number) =>
    formatCount(datacenters.reduce((total, datacenter) => total + count(datacenter), 0));
  const formatRestoreCount = (isRollback: boolean) =>
    sum(
      (datacenter) =>
        datacenter.restores.filter(
          (restore) => restore.state === "succeeded" && (restore.rollbackOf !== null) === isRollback,
        ).length,
    );
  const partial = sum(
    (datacenter) =>
      datacenter.partialRestores.filter(({ action, outcome }) => action === "apply" && outcome === "ok")
        .length,
  );
  const passed = sum(({ drills }) => drills.filter(({ state }) => state === "passed").length);
  const formatHolderCounts = (accounts: EvidenceReport["people"]) => {
    const tokens = accounts.filter(({ kind }) => kind === "token").length;
    return `${pluralize(accounts.length - tokens, "user")}, ${pluralize(tokens, "API token")}`;
  };
  return [
    ["Good snapshots", sum(({ snapshots }) => snapshots.good)],
    [
      "Scheduled runs with a good snapshot",
      `${sum(({ runs }) => runs.done)} of ${sum(({ runs }) => runs.due)}`,
    ],
    [
      "Good copies that still exist",
      sum(({ copies }) => copies.reduce((total, { good }) => total + good, 0)),
    ],
    ["Passed restore drills", `${passed} of ${sum(({ drills }) => drills.length)}`],
    ["Successful restores", `${formatRestoreCount(false)} full, ${partial} partial`],
    ["Successful rollbacks", formatRestoreCount(true)],
    ["Can restore or delete snapshots now", formatHolderCounts(holders)],
    ["Can download secrets now", formatHolderCounts(secrets.people)],
    ["Hash chain of the audit log", describeHashChain(chain)],
  ];
}
