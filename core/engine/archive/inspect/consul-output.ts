// The exact output of `consul snapshot inspect` (command/snapshot/inspect/formatter.go).
import type { Inspection } from "./contract.ts";
import type { InspectedReport } from "./inspector.ts";

type Line = { readonly name: string; readonly count: number; readonly bytes: number };

function toPrefixLines({ kv }: Inspection): Line[] {
  return kv.prefixes.map(({ prefix, count, bytes }) => ({ name: prefix, count, bytes }));
}

function sumKeyBytes({ kv }: Inspection): number {
  return kv.prefixes.reduce((sum, { bytes }) => sum + bytes, kv.unlisted.bytes);
}

/**
 * The output of `-kvdetails -format=json` without the final line break. If a state has more prefixes than an inspection
 * keeps, the others are only in the total.
 *
 * @throws Error if there is no meta.json
 */
export function toConsulInspectJson(report: InspectedReport, inspection: Inspection): string {
  const { id, sizeBytes, index, term, version } = requireMeta(report);
  const toStats = ({ name, bytes, count }: Line) => ({ Name: name, Sum: bytes, Count: count });
  const keys = toPrefixLines(inspection).map(toStats);
  const output = {
    Meta: { ID: id, Size: sizeBytes, Index: index, Term: term, Version: version },
    Stats: inspection.types.map(toStats),
    StatsKV: keys.length === 0 ? null : keys,
    TotalSize: inspection.stateBytes,
    TotalSizeKV: sumKeyBytes(inspection),
  };
  return escapeAsGo(JSON.stringify(output, null, 3));
}

/** Go escapes these characters so that the JSON can be part of an HTML page. */
function escapeAsGo(json: string): string {
  return json.replace(
    /[<>&\u2028\u2029]/g,
    (character) => `\\u${character.charCodeAt(0).toString(16).padStart(4, "0")}`,
  );
}

/** The output of `-kvdetails` without a format, or of no option at all; without the line break at its end. */
export function toConsulInspectTable(
  report: InspectedReport,
  inspection: Inspection,
  { kvDetails = true }: { readonly kvDetails?: boolean } = {},
): string {
  const { id, sizeBytes, index, term, version } = requireMeta(report);
  const about = [
    ["ID", id],
    ["Size", String(sizeBytes)],
    ["Index", String(index)],
    ["Term", String(term)],
    ["Version", String(version)],
  ];
  const types = buildTableRows("Type", inspection.types, inspection.stateBytes);
  const keys = toPrefixLines(inspection);
  const blocks = [about, types];
  if (kvDetails && keys.length > 0) {
    blocks.push(buildTableRows("Key Name", keys, sumKeyBytes(inspection)));
  }
  return blocks.map(alignColumns).join("\n");
}

function buildTableRows(heading: string, lines: readonly Line[], totalBytes: number): string[][] {
  return [
    [heading, "Count", "Size"],
    ["----", "----", "----"],
    ...lines.map(({ name, count, bytes }) => [name, String(count), formatBytesLikeConsul(bytes)]),
    ["----", "----", "----"],
    ["Total", "", formatBytesLikeConsul(totalBytes)],
  ];
}

const cellWidthMin = 8;
const cellGap = 6;

/**
 * Formats like Go's tabwriter: each column has the width of its widest cell plus a gap. The last cell of a line isn't
 * padded.
 */
function alignColumns(rows: readonly string[][]): string {
  const indented = rows.map(([first = "", ...rest]) => [` ${first}`, ...rest]);
  const widths = [0, 1].map((column) =>
    Math.max(cellWidthMin, ...indented.map((row) => measureCellWidth(row, column))),
  );
  const toLine = (row: readonly string[]) =>
    row.map((cell, at) => (at === row.length - 1 ? cell : pad(cell, widths[at] ?? 0))).join("");
  return indented.map((row) => `${toLine(row)}\n`).join("");
}

/** The last cell of a line is in no column. */
function measureCellWidth(row: readonly string[], column: number): number {
  return column < row.length - 1 ? countCharacters(row[column] ?? "") + cellGap : 0;
}

function pad(cell: string, width: number): string {
  return cell + " ".repeat(Math.max(0, width - countCharacters(cell)));
}

function countCharacters(text: string): number {
  return [...text].length;
}

const units = ["B", "KB", "MB", "GB", "TB"];

/** In steps of 1,024, with at most one decimal. */
export function formatBytesLikeConsul(bytes: number): string {
  if (bytes === 0) {
    return "0";
  }
  let value = bytes;
  let unit = 0;
  while (value >= 1024 && unit < units.length - 1) {
    value /= 1024;
    unit += 1;
  }
  return `${roundHalfToEven(value * 10) / 10}${units[unit]}`;
}

/** Rounds like Go. JavaScript rounds halves up. */
function roundHalfToEven(value: number): number {
  const rounded = Math.round(value);
  return rounded - value === 0.5 && rounded % 2 === 1 ? rounded - 1 : rounded;
}

function requireMeta(report: InspectedReport): NonNullable<InspectedReport["meta"]> {
  if (report.meta === null) {
    throw new Error("A snapshot without its meta.json has no such output.");
  }
  return report.meta;
}
