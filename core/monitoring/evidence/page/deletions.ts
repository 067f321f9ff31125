import { sumField } from "#core/kernel/collections/sum.ts";
import { formatCount } from "#core/kernel/text/format-text.ts";
import type { EvidenceReport } from "../contract.ts";
import { formatEvidenceLabel } from "../labels.ts";
import { formatDeletedIds } from "./datacenter.ts";
import { html, type Markup } from "./markup.ts";
import {
  formatReportDay,
  formatReportTime,
  type ReportCell,
  renderHtmlTable,
  renderTableSection,
  renderTimeCell,
  renderWithDetail,
} from "./parts.ts";

type Group = EvidenceReport["manualDeletions"][number];

/** With more snapshots, each user has one row per datacenter and day. */
const singleRowsMax = 20;

const actionCells: Record<Group["action"], ReportCell> = {
  delete: "Deleted",
  unpin: html`<b>Unpinned</b>`,
  "shorten-pin": html`<b>Pin shortened</b>`,
};

const toCommonCells = ({ byName, action, clusterName, datacenter }: Group): ReportCell[] => [
  byName,
  actionCells[action],
  clusterName === null ? "none" : formatEvidenceLabel({ clusterName, datacenter }),
];

function listSingleRows(groups: readonly Group[]): ReportCell[][] {
  return groups
    .flatMap((group) => group.snapshots.map((snapshot) => ({ group, ...snapshot })))
    .sort((a, b) => a.entry - b.entry)
    .map(({ group, id, at, entry, takenAt, copiesIn }) => [
      renderTimeCell(at),
      ...toCommonCells(group),
      takenAt === null ? "Unknown" : renderTimeCell(takenAt),
      html`<code class="w">${id}</code>`,
      copiesIn.join(", ") || "None",
      entry,
    ]);
}

function toGroupRow(group: Group): ReportCell[] {
  const { at, count, snapshots } = group;
  const names = snapshots.map(({ id, takenAt }) =>
    takenAt === null ? id : `${id} of ${formatReportTime(takenAt)}`,
  );
  const rest =
    count > names.length && names.length > 0 ? ` and ${formatCount(count - names.length)} more` : "";
  return [
    html`<span class="w">${formatReportDay(at)}</span>`,
    ...toCommonCells(group),
    renderWithDetail(formatCount(count), `${names.join(", ")}${rest}`),
  ];
}

export function renderDeletionsSection({ manualDeletions: groups, deletedOthers }: EvidenceReport): Markup {
  const isGrouped = sumField(groups, "count") > singleRowsMax;
  const section = renderTableSection({
    title: "Snapshots deleted or unpinned by users and API tokens",
    heads: isGrouped
      ? ["Day", "By", "Action", "Datacenter", "Snapshots"]
      : ["Time", "By", "Action", "Datacenter", "Taken", "Snapshot", "Copy on record", "Entry"],
    rows: isGrouped ? groups.map(toGroupRow) : listSingleRows(groups),
    empty: "The audit log has none in this period.",
    note: "Snapkeep doesn't ask for a reason when someone deletes a snapshot.",
  });
  if (deletedOthers.length === 0) return section;
  const rows = deletedOthers.map((deletion) => [deletion.byName, deletion.count, formatDeletedIds(deletion)]);
  return html`${section}<h2>Deleted snapshots without a datacenter</h2>${renderHtmlTable(["Deleted by", "Count", "Snapshots"], rows)}`;
}
