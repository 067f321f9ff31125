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

type Alert = Omit<EvidenceReport["losses"][number], "intended" | "outcome">;

const toAlertCells = (alert: Alert): ReportCell[] => [
  formatEvidenceLabel(alert),
  insertDatacenterLabel(alert.title, alert, formatEvidenceLabel(alert)),
];
const toTimeCells = ({ since, endedAt }: Alert): ReportCell[] => [
  renderTimeCell(since),
  endedAt === null ? "still active" : renderTimeCell(endedAt),
];

function describeLossOutcome({ outcome, intended }: EvidenceReport["losses"][number]): string {
  const marks = intended.map(({ byName, reason }) => `by ${byName}${reason === "" ? "" : `: ${reason}`}`);
  return {
    back: "the data came back",
    uncompared: "the records exist again, but their values weren't compared",
    intended: `marked as intended ${marks.join("; ")}`,
    missing: "data is still missing",
    unknown: "unknown",
  }[outcome];
}

export function renderAlertsSections({ losses, criticalAlerts }: EvidenceReport): Markup {
  const lossSection = renderTableSection({
    title: "Losses",
    heads: ["Datacenter", "Loss", "Detected", "Ended", "Result"],
    rows: losses.map((loss) => [
      ...toAlertCells(loss),
      renderTimeCell(loss.since),
      loss.endedAt === null ? "—" : renderTimeCell(loss.endedAt),
      describeLossOutcome(loss),
    ]),
    empty: "No loss of records is recorded.",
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
