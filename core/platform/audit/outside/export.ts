import { stringify } from "csv-stringify/sync";
import { type AuditEntry, auditEntry, type ExportFormat } from "../contract.ts";
import type { AuditCursor, AuditQueryFilter } from "../reading/filter-sql.ts";
import { type AuditReads, toAuditCursor } from "../reading/reads.ts";
import { toAuditEntry } from "../reading/rows.ts";

/** Few enough that other requests hardly wait. */
const stepRows = 200;

/** One column per field of an entry, in the same order. */
const csvColumns = auditEntry.keyof().options;

/** A spreadsheet's times have no zone, and its readers don't know the IDs of clusters. */
const sheetColumns = [...csvColumns, "timeZone", "clusterName"];

export const auditExportTypes: Record<ExportFormat, string> = {
  csv: "text/csv; charset=utf-8",
  sheet: "text/csv; charset=utf-8",
  jsonl: "application/jsonl; charset=utf-8",
};

/** All matching entries, newest first, in texts of some hundred rows. */
export async function* exportRows(
  reads: AuditReads,
  filter: AuditQueryFilter,
  format: ExportFormat,
): AsyncGenerator<string, void, undefined> {
  let cursor: AuditCursor | null = null;
  if (format === "csv") yield formatCsv([csvColumns]);
  if (format === "sheet") yield `${byteOrderMark}${formatCsv([sheetColumns])}`;
  for (;;) {
    const rows = await reads.readBatch(filter, cursor, stepRows);
    const entries = rows.map(toAuditEntry);
    if (entries.length > 0) yield await formatEntries(reads, entries, format);
    const last = rows.at(-1);
    if (last === undefined || rows.length < stepRows) return;
    cursor = toAuditCursor(last);
  }
}

async function formatEntries(
  reads: AuditReads,
  entries: AuditEntry[],
  format: ExportFormat,
): Promise<string> {
  if (format === "jsonl") return entries.map((entry) => `${JSON.stringify(entry)}\n`).join("");
  if (format === "csv") return formatCsv(entries.map(toCells));
  const getCluster = await reads.loadClusterLookup(entries);
  return formatCsv(
    entries.map((entry) => [
      ...toSheetCells(entry),
      "UTC",
      escapeForSpreadsheet(getCluster(entry)?.name ?? ""),
    ]),
  );
}

const toCells = (entry: AuditEntry) =>
  csvColumns.map((column) => {
    const value = entry[column];
    return typeof value === "object" && value !== null ? JSON.stringify(value) : value;
  });

/** Without it, Excel doesn't read the file as UTF-8. */
const byteOrderMark = "\uFEFF";

/** `2026-12-18 22:31:01` is a time to Excel and LibreOffice alike, and ISO 8601 with its letters is text. */
const toSheetCells = (entry: AuditEntry) =>
  toCells({
    ...entry,
    at: entry.at.slice(0, "2026-12-18T22:31:01".length).replace("T", " "),
    actorName: escapeForSpreadsheet(entry.actorName),
    target: escapeForSpreadsheet(entry.target),
    reason: entry.reason === null ? null : escapeForSpreadsheet(entry.reason),
    detail: entry.detail === null ? null : escapeForSpreadsheet(entry.detail),
  });

/** `00123`, `1/2`, `7e3`, `MAR1`, `5 Mar 2026`: a spreadsheet would turn them into another number or a date. */
const numberOrDate =
  /^(?=.*\d)[\d\s.,:/-]*(?:e[\d+-]+|(?:jan|feb|mar|apr|may|jun|jul|aug|sep|oct|nov|dec)[a-z]*[\d\s.,:/-]*)?$/i;

/** Adds an apostrophe to a user's text that isn't text to a spreadsheet. */
const escapeForSpreadsheet = (text: string): string => (numberOrDate.test(text) ? `'${text}` : text);

/** `snapkeep-audit-2026-10-01-to-2026-12-31.csv`, with the days of the filter. */
export function formatAuditExportName(
  format: ExportFormat,
  { from, to }: Pick<AuditQueryFilter, "from" | "to">,
): string {
  // The end of a time range isn't included.
  const last = to === undefined ? undefined : new Date(Date.parse(to) - 1).toISOString();
  const days = [from, last].filter((time) => time !== undefined).map((time) => time.slice(0, 10));
  const span = from === undefined && last !== undefined ? `until-${days[0]}` : days.join("-to-");
  return `snapkeep-audit${span === "" ? "" : `-${span}`}.${format === "jsonl" ? "jsonl" : "csv"}`;
}

/** Adds an apostrophe to cells that a spreadsheet would treat as a formula. */
const formatCsv = (rows: readonly (readonly (string | number | null)[])[]) =>
  stringify(
    rows.map((row) => [...row]),
    { escape_formulas: true, record_delimiter: "windows" },
  );
