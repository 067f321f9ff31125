import { formatNumber } from "#app/_ui/text/format.ts";
import { formatCountWithNoun } from "#core/kernel/text/format-text.ts";
import type { AuditPage, AuditRow } from "#core/platform/audit/contract.ts";
import { auditRowsPerPage } from "./filters.ts";

type Cursor = string | null;

const samePageLoadMs = 1_000;

/** The page with older rows, or undefined. */
export function getOlderPageCursor(page: AuditPage): Cursor | undefined {
  return page.nextCursor ?? undefined;
}

/**
 * The page with newer rows, or undefined. The newest page is requested without a cursor, because only then it is full
 * and updates.
 */
export function getNewerPageCursor(page: AuditPage): Cursor | undefined {
  if (page.previousCursor === null) return undefined;
  return page.offset <= auditRowsPerPage ? null : page.previousCursor;
}

export type EntryStep = { entry: number } | { cursor: Cursor; take: "first" | "last" } | null;

/**
 * The entry above (-1) or below (1): in the filtered list, on the next page, or, for an entry outside of the list, in
 * the whole log. null at the end.
 */
export function findAdjacentEntry(
  page: AuditPage | undefined,
  entry: number,
  step: -1 | 1,
  neighbours: { previous: number | null; next: number | null } | undefined,
): EntryStep {
  const index = page?.rows.findIndex((row) => row.entry === entry) ?? -1;
  if (page === undefined || index === -1) {
    const beside = step === 1 ? neighbours?.previous : neighbours?.next;
    return beside === null || beside === undefined ? null : { entry: beside };
  }
  const row = page.rows[index + step];
  if (row !== undefined) return { entry: row.entry };
  const cursor = step === 1 ? getOlderPageCursor(page) : getNewerPageCursor(page);
  return cursor === undefined ? null : { cursor, take: step === 1 ? "first" : "last" };
}

/**
 * One row for each thing that someone did. An action's result stands for its start and for its list of names, and a
 * user's refusal for the equal ones just before it, as when an idle tab loads its page's data again. A script is as fast,
 * but each of its attempts counts.
 */
export function foldAuditRows(rows: readonly AuditRow[]): AuditRow[] {
  const isNameList = ({ action }: AuditRow): boolean => action.endsWith(".names");
  const shownActions = new Set(rows.filter((row) => !isNameList(row)).map((row) => row.correlationId));
  const isRepeatedRefusal = (row: AuditRow, later: AuditRow | undefined): boolean =>
    row.actorKind === "person" &&
    row.outcome === "denied" &&
    later?.outcome === "denied" &&
    (row.action !== later.action || row.target === later.target) &&
    (["actorName", "address", "detail"] as const).every((field) => row[field] === later[field]) &&
    Date.parse(later.at) - Date.parse(row.at) < samePageLoadMs;
  return rows.filter(
    (row, position) =>
      row.endedBy === null &&
      !(isNameList(row) && shownActions.has(row.correlationId)) &&
      !isRepeatedRefusal(row, rows[position - 1]),
  );
}

/** Counts the rows that the user sees, and explains the numbers that they skip. */
export function describeAuditPage(page: AuditPage, shownRows: number): string {
  if (shownRows === page.rows.length) return describePageRange(page);
  return `${describePageRange(page)}, shown in ${formatCountWithNoun(shownRows, "row")}. Entries about one action share a row.`;
}

/** Counting has a limit. After it, the position of an entry is unknown, too. */
function describePageRange({ offset, rows, total, totalIsExact }: AuditPage): string {
  const entries = formatCountWithNoun(rows.length, "entry", "entries");
  if (totalIsExact && rows.length === total) return entries;
  if (!totalIsExact && offset >= total) return `${entries} after the first ${formatNumber(total)}`;
  const span = `${formatNumber(offset + 1)} to ${formatNumber(offset + rows.length)}`;
  return `${span} of ${totalIsExact ? "" : "more than "}${formatNumber(total)} entries`;
}
