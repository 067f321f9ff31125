import { sumField } from "#core/kernel/collections/sum.ts";
import { formatCount, formatCountWithNoun } from "#core/kernel/text/format-text.ts";
import { stripSelectionSuffixes } from "#core/kernel/text/selection-suffix.ts";
import type { CalendarPeriod, EvidenceReport } from "../contract.ts";
import { formatEvidenceLabel } from "../labels.ts";
import { html, type Markup } from "./markup.ts";
import {
  filterPeriods,
  formatLength,
  formatReportDay,
  formatReportMinutes,
  formatReportTime,
  type ReportCell,
  type ReportDatacenter,
  renderHtmlTable,
  renderProblem,
  renderTimeCell,
  renderWithDetail,
} from "./parts.ts";

type Sentence = string | Markup | false;
type Drill = ReportDatacenter["drills"][number];

const listedPeriodsMax = 10;

/** The settings and figures of a datacenter. A table only follows for what doesn't fit a sentence. */
export function renderDatacenterSection(dc: ReportDatacenter, marks: EvidenceReport["notNeeded"]): Markup {
  const facts: [string, Sentence[]][] = [
    ["Settings today", describeSettings(dc, marks)],
    ["Snapshots", describeSnapshots(dc)],
    ["Off-host copy", describeOffHostCopies(dc)],
    ["Restore proven", describeProofs(dc)],
    ["Other safeguards", describeMissingSafeguards(dc)],
    ["Archives and copies", describeArchives(dc)],
    ["Deleted", describeDeleted(dc.deleted)],
  ];
  const rows = facts.map(
    ([name, sentences]) =>
      html`<dt>${name}</dt><dd>${sentences.filter((sentence) => sentence !== false).map((sentence) => html`${sentence} `)}</dd>`,
  );
  return html`<div class="dc"><h3>${formatEvidenceLabel(dc)}</h3><dl class="facts">${rows}</dl>${renderTables(dc)}</div>`;
}

const describeSettings = (dc: ReportDatacenter, marks: EvidenceReport["notNeeded"]): Sentence[] => [
  dc.objectiveMinutes === null
    ? "The cluster was removed."
    : `RPO: ${formatReportMinutes(dc.objectiveMinutes)}.`,
  `Schedule: ${dc.schedule ?? "none"}.`,
  `Retention: ${dc.retention ?? "nothing is deleted automatically"}.`,
  ...marks
    .filter(({ clusterName }) => clusterName === dc.clusterName)
    .map(
      ({ safeguard, byName, at, reason }) =>
        `${byName} marked “${safeguard}” as not needed on ${formatReportDay(at)}${reason === "" ? "" : ` (${reason})`}.`,
    ),
];

function describeSnapshots({
  snapshots,
  runs,
  objectives: rpoPeriods,
  objectiveAssumedUntil,
  addedAt,
  removedAt,
}: ReportDatacenter): Sentence[] {
  const failures = (["failed", "stale", "missed", "skipped"] as const)
    .filter((state) => runs[state] > 0)
    .map((state) => `${formatCount(runs[state])} ${state}`);
  const days = snapshots.daysWithout.map(({ from, to }) => (from === to ? from : `${from} to ${to}`));
  const [rpo, otherRpo] = rpoPeriods;
  return [
    addedAt !== null && `The cluster was added on ${formatReportDay(addedAt)}.`,
    removedAt !== null && `It was removed on ${formatReportDay(removedAt)}.`,
    `${formatCountWithNoun(snapshots.good, "good snapshot")}.`,
    runs.due > 0 &&
      `${formatCount(runs.done)} of ${formatCountWithNoun(runs.due, "scheduled run")} succeeded, and ${runs.late === 0 ? "none" : formatCount(runs.late)} of them ${runs.late > 1 ? "were" : "was"} late.`,
    failures.length > 0 && renderProblem(`Runs without a good snapshot: ${failures.join(", ")}.`),
    rpo !== undefined &&
      otherRpo === undefined &&
      (rpo.isMet
        ? `The RPO of ${formatReportMinutes(rpo.minutes)} was met throughout.`
        : renderProblem(`The RPO of ${formatReportMinutes(rpo.minutes)} was missed.`)),
    `The longest time without a good snapshot was ${formatReportMinutes(snapshots.longestGapMinutes)}.`,
    days.length > 0 && `Days without a good snapshot: ${days.join(", ")}.`,
    objectiveAssumedUntil !== null &&
      `No RPO is recorded before ${formatReportTime(objectiveAssumedUntil)}, so the first known one is used.`,
  ];
}

function describePeriods(
  title: string,
  periods: readonly CalendarPeriod[],
  state: CalendarPeriod["state"],
  calendarEnd: string,
): Sentence {
  const matching = filterPeriods(periods, state);
  if (matching.length === 0) return false;
  const text = formatPeriods(title, matching, calendarEnd);
  return state === "exception" ? renderProblem(text) : text;
}

/** `Unknown for 3 days, from … to …, from … to the end.` */
function formatPeriods(
  title: string,
  periods: readonly Omit<CalendarPeriod, "state">[],
  calendarEnd: string,
): string {
  const ranges = periods
    .slice(0, listedPeriodsMax)
    .map(
      ({ from, until }) =>
        `from ${formatReportTime(from)} to ${until === calendarEnd ? "the end" : formatReportTime(until)}`,
    );
  const rest =
    periods.length > listedPeriodsMax
      ? `, and ${formatCountWithNoun(periods.length - listedPeriodsMax, "more time")}`
      : "";
  return `${title} for ${formatLength(sumField(periods, "minutes"))}, ${ranges.join(", ")}${rest}.`;
}

function describeOffHostCopies({ calendar, offHost: { lastRecentAt } }: ReportDatacenter): Sentence[] {
  const { offHost: periods, from, until } = calendar;
  return [
    periods.length === 0 && from < until && "A recent copy existed at all times.",
    describePeriods("Missing or too old", periods, "exception", until),
    describePeriods("Unknown", periods, "unknown", until),
    describePeriods("Marked as not needed", periods, "not-needed", until),
    describePeriods("Missing while the datacenter was new,", periods, "new", until),
    lastRecentAt === null && "No recent off-host copy is on record.",
  ];
}

function describeProofs({ calendar, proof, drills }: ReportDatacenter): Sentence[] {
  const passed = drills.filter(({ state }) => state === "passed");
  const passedTexts = passed.map(
    ({ at, records, durationMs, byName }) =>
      `${formatReportDay(at)}: ${formatCountWithNoun(records?.wanted ?? 0, "record")}, ${formatSeconds(durationMs)}, by ${byName}`,
  );
  return [
    describePeriods("Overdue", calendar.proofs, "exception", calendar.until),
    describePeriods("Unknown", calendar.proofs, "unknown", calendar.until),
    describePeriods("Marked as not needed", calendar.proofs, "not-needed", calendar.until),
    drills.length === 0
      ? "No drill ran."
      : `${formatCount(passed.length)} of ${formatCountWithNoun(drills.length, "drill")} passed.`,
    proof.lastAt === null
      ? "No restore has been proven."
      : `The last proof is from ${formatReportTime(proof.lastAt)}.`,
    proof.limitDays !== null && `A proof counts for ${proof.limitDays} days.`,
    renderWithDetail("", passedTexts.join(" · ")),
  ];
}

const missingSafeguardTitles = {
  schedule: "The schedule was missing, off or failing",
  retention: "Retention was off",
  notified: "Critical alerts lacked a working channel",
};

function describeMissingSafeguards({ missingSafeguards, calendar }: ReportDatacenter): Sentence[] {
  if (missingSafeguards.length === 0) return ["No other safeguard is recorded as missing."];
  return [...Map.groupBy(missingSafeguards, ({ name }) => name)].map(([name, periods]) =>
    formatPeriods(missingSafeguardTitles[name], periods, calendar.until),
  );
}

function describeArchives({ snapshots, copies }: ReportDatacenter): Sentence[] {
  const badCopyCount = sumField(copies, "bad");
  return [
    `Of this period's snapshots, ${formatCountWithNoun(snapshots.checked, "archive")} on the Snapkeep host ${snapshots.checked === 1 ? "was" : "were"} last fully verified in the period.`,
    ...copies.map(
      ({ destination, good, checked }) =>
        `${destination} has ${formatCountWithNoun(good, "good copy", "good copies")} on record, with ${formatCount(checked)} last verified in the period.`,
    ),
    snapshots.corrupt > 0 &&
      renderProblem(
        `${formatCountWithNoun(snapshots.corrupt, "archive is", "archives are")} damaged or missing.`,
      ),
    ...copies.map(
      ({ destination, bad }) =>
        bad > 0 &&
        renderProblem(
          `${formatCountWithNoun(bad, "copy is", "copies are")} damaged or missing in ${destination}.`,
        ),
    ),
    snapshots.corrupt + badCopyCount === 0 && "None is known to be damaged or missing.",
  ];
}

export const formatDeletedIds = ({ count, newest }: ReportDatacenter["deleted"][number]): string =>
  `${newest.join(", ")}${count > newest.length ? ` and ${formatCount(count - newest.length)} more` : ""}`;

const describeDeleted = (deleted: ReportDatacenter["deleted"]): Sentence[] =>
  deleted.length === 0
    ? ["No snapshot was deleted."]
    : deleted.map((deletion) =>
        renderWithDetail(`${formatCount(deletion.count)} by ${deletion.byName}.`, formatDeletedIds(deletion)),
      );

function renderTables({
  objectives: rpoPeriods,
  runs,
  drills,
  restores,
  partialRestores,
  damagedArchives,
}: ReportDatacenter): Markup[] {
  const restoreHeads = ["Time", "ID", "Result", "Records", "Duration", "By", "Approved by", "Reason"];
  const tables: [title: string, heads: string[], rows: ReportCell[][]][] = [
    [
      "RPOs in this period",
      ["From", "Until", "RPO", "Longest time without a good snapshot", "Result"],
      (rpoPeriods.length > 1 ? rpoPeriods : []).map(({ from, until, minutes, longestGapMinutes, isMet }) => [
        renderTimeCell(from),
        renderTimeCell(until),
        formatReportMinutes(minutes),
        formatReportMinutes(longestGapMinutes),
        isMet ? "met" : renderProblem("missed"),
      ]),
    ],
    ["Runs without a good snapshot", ["Cause", "Runs"], runs.causes.map(({ text, count }) => [text, count])],
    [
      "Drills that didn't pass",
      ["Time", "Result", "Records", "Duration", "By"],
      drills
        .filter(({ state }) => state !== "passed")
        .map((drill) => [
          renderTimeCell(drill.at),
          renderOutcome(drill),
          describeRecords(drill),
          formatSeconds(drill.durationMs),
          drill.byName,
        ]),
    ],
    ["Restores", restoreHeads, restores.filter(({ rollbackOf }) => rollbackOf === null).map(toRestoreRow)],
    ["Rollbacks", restoreHeads, restores.filter(({ rollbackOf }) => rollbackOf !== null).map(toRestoreRow)],
    [
      "Partial restores",
      ["Time", "Action", "Selected", "Result", "By", "Approved by", "Reason"],
      partialRestores.map(toPartialRestoreRow),
    ],
    [
      "Damaged or missing archives",
      ["Found", "Snapshot", "Finding", "Repaired"],
      damagedArchives.map(({ foundAt, snapshotId, text, repairedAt, isDeleted }) => [
        renderTimeCell(foundAt),
        snapshotId,
        text,
        repairedAt === null ? renderProblem(isDeleted ? "no, deleted" : "no") : renderTimeCell(repairedAt),
      ]),
    ],
  ];
  return tables
    .filter(([, , rows]) => rows.length > 0)
    .map(([title, heads, rows]) => html`<h4>${title}</h4>${renderHtmlTable(heads, rows)}`);
}

/** A request ends in these without an approval. */
const unapprovedStates: readonly string[] = ["waiting", "declined", "expired", "cancelled"];

const toRestoreRow = (restore: ReportDatacenter["restores"][number]): ReportCell[] => [
  renderTimeCell(restore.at),
  restore.rollbackOf === null ? restore.id : `${restore.id}, rolls back ${restore.rollbackOf}`,
  renderOutcome(restore),
  describeRecords(restore),
  formatSeconds(restore.durationMs),
  restore.byName,
  restore.approvedBy ?? (unapprovedStates.includes(restore.state) ? "nobody" : "not required"),
  restore.reason,
];

const toPartialRestoreRow = (restore: ReportDatacenter["partialRestores"][number]): ReportCell[] => [
  renderTimeCell(restore.at),
  restore.action === "undo" ? "undo" : "restore",
  restore.writes ?? [...new Set(restore.selected.map(stripSelectionSuffixes))].join(", "),
  restore.outcome === "ok"
    ? (restore.text ?? "")
    : renderWithDetail(renderProblem(restore.outcome ?? "running"), restore.text),
  restore.byName,
  restore.approvedBy ?? "not required",
  restore.reason,
];

const formatSeconds = (ms: number | null): string => (ms === null ? "" : `${Math.round(ms / 100) / 10} s`);
const describeRecords = ({ records }: Drill): string =>
  records === null
    ? "not compared"
    : `${records.wanted}, ${records.different === 0 ? "no unexplained differences" : `${records.different} different`}`;
const renderOutcome = ({ state, text }: Drill): ReportCell =>
  state === "succeeded"
    ? state
    : renderWithDetail(renderProblem(state === "interrupted" ? "being verified" : state), text);
