import { sumBy } from "#core/kernel/collections/sum.ts";
import { formatCount, formatCountWithNoun } from "#core/kernel/text/format-text.ts";
import { judgePeriods } from "../answers.ts";
import type { CalendarPeriod, EvidenceReport } from "../contract.ts";
import { formatEvidenceLabel } from "../labels.ts";
import { formatShortLabel } from "./answer-text.ts";
import { createLaneRenderer, type Lane, marks } from "./lane.ts";
import { html, type Markup } from "./markup.ts";
import { filterPeriods, formatLength, formatReportDay, type ReportDatacenter, sumMinutes } from "./parts.ts";

/** With more datacenters, the first page has the two worst, and one strip for all others. */
export const firstPageStripsMax = 3;

export const createReportLaneRenderer = ({ from, to }: EvidenceReport) =>
  createLaneRenderer({ fromMs: Date.parse(from), untilMs: Date.parse(to) });

export function renderFirstPageCalendar(evidence: EvidenceReport): Markup | "" {
  const { datacenters } = evidence;
  if (datacenters.length === 0) return "";
  const renderer = createReportLaneRenderer(evidence);
  const isMerged = datacenters.length > firstPageStripsMax;
  const worstFirst = datacenters.toSorted(
    (a, b) =>
      measureTrouble(b, "exception") - measureTrouble(a, "exception") ||
      measureTrouble(b, "unknown") - measureTrouble(a, "unknown"),
  );
  const singles = isMerged ? worstFirst.slice(0, firstPageStripsMax - 1) : datacenters;
  const others = isMerged ? worstFirst.slice(singles.length) : [];
  const strips = singles.map((dc) => ({ title: formatShortLabel(dc), lanes: toLanes(evidence, [dc]) }));
  if (isMerged)
    strips.push({
      title: `The ${formatCount(others.length)} other datacenters, with the worst of them at each time`,
      lanes: toLanes(evidence, others),
    });
  return html`${renderer.renderAxis()}
${strips.map(({ title, lanes }) => html`<div class="strip"><h3>${title}</h3>${lanes.map(renderer.renderLane)}</div>`)}
${renderKey(strips.flatMap(({ lanes }) => lanes))}`;
}

export const renderStrip = (evidence: EvidenceReport, dc: ReportDatacenter): Markup =>
  html`<div class="strip"><h3>${formatEvidenceLabel(dc)}</h3>${toLanes(evidence, [dc]).map(createReportLaneRenderer(evidence).renderLane)}</div>`;

const measureTrouble = ({ calendar }: ReportDatacenter, state: CalendarPeriod["state"]): number =>
  sumMinutes(filterPeriods([...calendar.snapshots, ...calendar.offHost, ...calendar.proofs], state));

function toLanes({ manualDeletions }: EvidenceReport, datacenters: readonly ReportDatacenter[]): Lane[] {
  const single = datacenters.length === 1 ? datacenters[0] : undefined;
  const labels = new Set(datacenters.map(formatEvidenceLabel));
  const toLane = (row: "snapshots" | "offHost" | "proofs", exceptionText: string) => ({
    covered: datacenters.map(({ calendar }) => ({
      fromMs: Date.parse(calendar.from),
      untilMs: Date.parse(calendar.until),
    })),
    periods: datacenters.flatMap(({ calendar }) => calendar[row]),
    exceptionText: single === undefined ? null : exceptionText,
  });
  const countMet = (row: "offHost" | "proofs"): string => {
    const metCount = datacenters.filter(
      ({ calendar }) => judgePeriods(calendar[row], calendar.until) === "met",
    ).length;
    return `Met by ${formatCount(metCount)} of ${formatCount(datacenters.length)}`;
  };
  return [
    {
      name: "Snapshots",
      summary: formatCountWithNoun(
        sumBy(datacenters, ({ snapshots }) => snapshots.good),
        "good snapshot",
      ),
      ...toLane("snapshots", "RPO missed from"),
      deletionsMs: manualDeletions
        .filter(
          ({ action, clusterName, datacenter }) =>
            action === "delete" &&
            labels.has(formatEvidenceLabel({ clusterName: clusterName ?? "", datacenter })),
        )
        .map(({ at }) => Date.parse(at)),
    },
    {
      name: "Off-host copy",
      summary: single === undefined ? countMet("offHost") : summarizeCopies(single),
      ...toLane("offHost", single?.offHost.lastRecentAt === null ? "Missing from" : "Too old from"),
    },
    {
      name: "Restore proven",
      summary: single === undefined ? countMet("proofs") : summarizeProofs(single),
      ...toLane("proofs", "Overdue from"),
      // The proof of one datacenter says nothing about the others.
      proofsMs: single?.proof.provenAt.map((at) => Date.parse(at)) ?? [],
    },
  ];
}

function summarizeCopies({ calendar, offHost }: ReportDatacenter): string {
  const unknownMinutes = sumMinutes(filterPeriods(calendar.offHost, "unknown"));
  if (unknownMinutes > 0 && judgePeriods(calendar.offHost, calendar.until) === "unknown")
    return `${formatLength(unknownMinutes)} unknown`;
  return offHost.lastRecentAt === null
    ? "None on record"
    : `Met until ${formatReportDay(offHost.lastRecentAt)}`;
}

function summarizeProofs({ calendar, drills, proof }: ReportDatacenter): string {
  const passedCount = drills.filter(({ state }) => state === "passed").length;
  if (drills.length > 1 && judgePeriods(calendar.proofs, calendar.until) === "met")
    return `${formatCount(passedCount)} of ${formatCount(drills.length)} drills passed`;
  return proof.lastAt === null ? "None on record" : `Last on ${formatReportDay(proof.lastAt)}`;
}

/** Only explains what is drawn. */
function renderKey(lanes: readonly Lane[]): Markup {
  const hasState = (state: CalendarPeriod["state"]) =>
    lanes.some(({ periods }) => periods.some((period) => period.state === state));
  // Every datacenter is new for a moment, which is too short to see.
  const wasNewForLong = lanes.some(({ periods }) =>
    filterPeriods(periods, "new").some(({ minutes }) => minutes > 60),
  );
  const entries: [isDrawn: boolean, shape: Markup, text: string][] = [
    [
      true,
      html`<rect class="g" x="1" y="3.5" width="5" height="8" rx="1"/><rect class="g" x="7.5" y="3.5" width="5" height="8" rx="1"/>`,
      "Met",
    ],
    [true, html`<svg x="7" overflow="visible">${marks.proof}</svg>`, "Passed drill or restore"],
    [hasState("exception"), marks.exception, "Exception"],
    [hasState("unknown"), html`<rect class="u" y="3.5" width="14" height="8" rx="1"/>`, "Unknown"],
    [hasState("not-needed"), html`<rect class="o" y="7" width="14" height="1"/>`, "Not needed"],
    [wasNewForLong, html`<line class="f" x2="14" y1="7.5" y2="7.5"/>`, "Still new"],
    [
      lanes.some(({ deletionsMs }) => deletionsMs?.length),
      html`<svg x="7" y="8" overflow="visible">${marks.deletion}</svg>`,
      "Manual deletion",
    ],
  ];
  const shownEntries = entries.filter(([isDrawn]) => isDrawn);
  return html`<p class="key">${shownEntries.map(([, shape, text]) => html`<span><svg aria-hidden="true">${shape}</svg>${text}</span>`)}</p>`;
}
