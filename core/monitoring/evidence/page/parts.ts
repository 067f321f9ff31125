import { sumField } from "#core/kernel/collections/sum.ts";
import { formatCountWithNoun } from "#core/kernel/text/format-text.ts";
import type { CalendarPeriod, EvidenceReport } from "../contract.ts";
import type { AnswerResult } from "../names.ts";
import { html, type Markup } from "./markup.ts";

export type ReportCell = string | number | Markup;
export type ReportDatacenter = EvidenceReport["datacenters"][number];

export const renderHtmlTable = (heads: readonly string[], rows: readonly (readonly ReportCell[])[]): Markup =>
  html`<div class="t"><table><thead><tr>${heads.map((head) => html`<th>${head}</th>`)}</tr></thead>
<tbody>${rows.map((row) => html`<tr>${row.map((cell) => html`<td>${cell}</td>`)}</tr>`)}</tbody></table></div>`;

/** A section with one table. Without rows, it has one sentence instead. */
export function renderTableSection(section: {
  title: string;
  subtitle?: string;
  heads: readonly string[];
  rows: readonly (readonly ReportCell[])[];
  empty: string;
  note?: string;
}): Markup {
  const { title, subtitle, heads, rows, empty, note } = section;
  const heading = html`<h2>${title}${subtitle === undefined ? "" : html` <small>${subtitle}</small>`}</h2>`;
  if (rows.length === 0) return html`${heading}<p>${empty}</p>`;
  return html`${heading}${renderHtmlTable(heads, rows)}${note === undefined ? "" : html`<p class="n">${note}</p>`}`;
}

/** A cell with a second line in small print. */
export const renderWithDetail = (main: ReportCell, detail: string | null): Markup =>
  html`${main}${detail ? html`<small>${detail}</small>` : ""}`;
export const renderProblem = (text: string): Markup => html`<span class="bad">${text}</span>`;
export const renderTimeCell = (at: string): Markup => html`<span class="w">${formatReportTime(at)}</span>`;

const resultLabels: Record<AnswerResult, string> = {
  exception: "Exception",
  review: "To review",
  unknown: "Unknown",
  "not-needed": "Not needed",
  met: "Met",
};
export const renderIcon = (result: AnswerResult): Markup =>
  html`<svg class="i" aria-hidden="true"><use href="#${result}"/></svg>`;
export const renderResult = (result: AnswerResult): Markup =>
  html`<span class="st ${result}">${renderIcon(result)}${resultLabels[result]}</span>`;

export const formatReportDay = (at: string): string => at.slice(0, 10);
export const formatReportTime = (at: string): string => at.slice(0, 16).replace("T", " ");
export const formatReportMinutes = (minutes: number): string =>
  minutes < 120 ? `${minutes} min` : `${Math.round(minutes / 6) / 10} h`;

/** The end of a period is the start of the day after it. */
const formatLastDay = (to: string): string => formatReportDay(new Date(Date.parse(to) - 1).toISOString());
export const formatReportPeriod = ({ from, to }: Pick<EvidenceReport, "from" | "to">): string =>
  `${formatReportDay(from)} to ${formatLastDay(to)}`;

export const filterPeriods = (
  periods: readonly CalendarPeriod[],
  state: CalendarPeriod["state"],
): CalendarPeriod[] => periods.filter((period) => period.state === state);
export const sumMinutes = (periods: readonly CalendarPeriod[]): number => sumField(periods, "minutes");

/** `40 min`, `7.5 h` or `71 days`. */
export const formatLength = (minutes: number): string =>
  minutes < 48 * 60
    ? formatReportMinutes(minutes)
    : formatCountWithNoun(Math.round(minutes / (24 * 60)), "day");

const firstPageNameCharsMax = 32;
/** The first page has no space for long names. The other pages have them in full. */
export const shortenName = (name: string): string =>
  name.length <= firstPageNameCharsMax ? name : `${name.slice(0, 15)}…${name.slice(-16)}`;
