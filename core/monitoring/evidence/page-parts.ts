import type { EvidenceReport } from "./contract.ts";
import { html, type Markup } from "./markup.ts";

export type ReportCell = string | number | Markup;

export function renderHtmlTable(heads: readonly string[], rows: readonly (readonly ReportCell[])[]): Markup {
  if (rows.length === 0) return html`<p class="n">None.</p>`;
  return html`<div class="t"><table><thead><tr>${heads.map((head) => html`<th>${head}</th>`)}</tr></thead>
<tbody>${rows.map((row) => html`<tr>${row.map((cell) => html`<td>${cell}</td>`)}</tr>`)}</tbody></table></div>`;
}

export const formatReportDay = (at: string): string => at.slice(0, 10);
export const formatReportTime = (at: string): string => at.slice(0, 16).replace("T", " ");
export const renderProblemCount = (count: number): ReportCell =>
  count === 0 ? 0 : html`<span class="bad">${count}</span>`;
export const formatReportMinutes = (minutes: number): string =>
  minutes < 120 ? `${minutes} min` : `${Math.round(minutes / 6) / 10} h`;

/** The end of a period is the start of the day after it. */
export const formatLastDay = (to: string): string =>
  formatReportDay(new Date(Date.parse(to) - 1).toISOString());

export const describeHashChain = ({ state, archivesElsewhere }: EvidenceReport["chain"]): string =>
  archivesElsewhere === 0 ? state : `${state}, without ${archivesElsewhere} archive files on other hosts`;
