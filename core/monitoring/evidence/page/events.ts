import { insertDatacenterLabel } from "#core/kernel/text/datacenter-label.ts";
import { formatAuditEdit } from "#core/platform/audit/contract.ts";
import type { EvidenceReport } from "../contract.ts";
import { formatEvidenceLabel } from "../labels.ts";
import { html, type Markup } from "./markup.ts";
import {
  formatReportTime,
  type ReportCell,
  renderTableSection,
  renderTimeCell,
  renderWithDetail,
} from "./parts.ts";

type Alert = Omit<EvidenceReport["losses"][number], "intended">;

const toAlertCells = (alert: Alert): ReportCell[] => [
  formatEvidenceLabel(alert),
  insertDatacenterLabel(alert.title, alert, formatEvidenceLabel(alert)),
];
const toTimeCells = ({ since, endedAt }: Alert): ReportCell[] => [
  renderTimeCell(since),
  endedAt === null ? "still active" : renderTimeCell(endedAt),
];

export function renderAlertsSections({ losses, criticalAlerts }: EvidenceReport): Markup {
  const lossSection = renderTableSection({
    title: "Losses",
    heads: ["Datacenter", "Alert", "Raised", "Closed", "Marked as intended"],
    rows: losses.map((loss) => [
      ...toAlertCells(loss),
      ...toTimeCells(loss),
      loss.intended
        .map(({ byName, reason }) => `by ${byName}${reason === "" ? "" : `: ${reason}`}`)
        .join("; ") || "no",
    ]),
    empty: "No loss of records raised an alert.",
  });
  const alertSection = renderTableSection({
    title: "Other critical alerts",
    heads: ["Where", "Alert", "Count", "First raised", "Last closed"],
    rows: criticalAlerts.map((alert) => [...toAlertCells(alert), alert.count, ...toTimeCells(alert)]),
    empty: "No other critical alert was recorded.",
  });
  return html`${lossSection}${alertSection}`;
}

function renderChangeCell({ sentence, edits, silenced, reason }: EvidenceReport["changes"][number]): Markup {
  const details = [
    ...edits.map(formatAuditEdit),
    ...(silenced === null
      ? []
      : [`Set from ${formatReportTime(silenced.from)} until ${formatReportTime(silenced.until)}`]),
    ...(reason === "" ? [] : [`Reason: ${reason}`]),
  ];
  return renderWithDetail(`${sentence}.`, details.join("; "));
}

export const renderChangesSection = ({ changes }: EvidenceReport): Markup =>
  renderTableSection({
    title: "Changes to settings and permissions",
    heads: ["Time", "Change", "Entry"],
    rows: changes.map((change) => [renderTimeCell(change.at), renderChangeCell(change), change.entry]),
    empty: "The audit log has no change in this period.",
  });
