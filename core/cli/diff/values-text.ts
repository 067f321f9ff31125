import { hash } from "node:crypto";
import {
  type ArchiveFieldDifference,
  classifyValueBytes,
  type Difference,
  diffTexts,
  type TextDiffResult,
} from "#core/engine/archive/compare/index.ts";
import { formatVirtualIp, toPlainJson } from "#core/engine/archive/index.ts";
import { isRedactedValue } from "#core/engine/archive/redaction/index.ts";
import { escapeForTerminal, escapeKeepingTabs } from "../terminal/escape.ts";
import { formatBinaryBytes } from "../terminal/numbers.ts";
import type { DifferenceValues, DiffValue } from "./values.ts";

const indent = "    ";
const fieldCharsMax = 400;

/** The values of a difference, indented, line by line. */
export function formatDifferenceValues(difference: Difference, values: DifferenceValues): string {
  const lines =
    values.of === "record"
      ? values.fields.map((field) => formatFieldLine(field, difference))
      : toValueLines(values.before, values.after);
  if (lines.length === 0 && difference.change === "changed") return `${indent}only automatic changes\n`;
  return lines.map((line) => `${indent}${line}\n`).join("");
}

/** For a record on only one side, there is nothing to compare its fields with. */
function formatFieldLine({ path, before, after }: ArchiveFieldDifference, { change }: Difference): string {
  const text = {
    added: () => formatFieldValue(after, withoutEmpty),
    removed: () => formatFieldValue(before, withoutEmpty),
    changed: () => `${formatFieldValue(before)} → ${formatFieldValue(after)}`,
    touched: () => `${formatFieldValue(before)} → ${formatFieldValue(after)}`,
  }[change]();
  return `${formatDiffFieldPath(path)}: ${text}`;
}

/** `Service.Port`, `Policies[0].ID` */
function formatDiffFieldPath(path: ArchiveFieldDifference["path"]): string {
  return escapeForTerminal(
    path.map((name) => (typeof name === "number" ? `[${name}]` : `.${name}`)).join(""),
  ).slice(1);
}

/**
 * Most fields of a new service are empty defaults of Consul that would hide its ports. Leaves out empty fields with
 * Go's names.
 */
function withoutEmpty(value: unknown): unknown {
  if (Array.isArray(value)) return value.map(withoutEmpty);
  if (typeof value !== "object" || value === null) return value;
  const entries = Object.entries(value).map(([name, inner]) => [name, withoutEmpty(inner)] as const);
  return Object.fromEntries(entries.filter(([name, inner]) => !/^[A-Z]/.test(name) || !isEmpty(inner)));
}

function isEmpty(value: unknown): boolean {
  if (typeof value === "object" && value !== null) return Object.keys(value).length === 0;
  return value === null || value === "" || value === 0 || value === false;
}

function formatFieldValue(
  value: ArchiveFieldDifference["before"],
  filterJson: (json: unknown) => unknown = (json) => json,
): string {
  if (value === undefined) return "none";
  if (isRedactedValue(value))
    return `redacted (${formatBinaryBytes(value.bytes)}, fingerprint ${value.fingerprint})`;
  const virtualIp = value instanceof Uint8Array ? formatVirtualIp(value) : null;
  const text = virtualIp ?? escapeForTerminal(JSON.stringify(filterJson(toPlainJson(value))));
  return text.length <= fieldCharsMax ? text : `${text.slice(0, fieldCharsMax)}… (${text.length} characters)`;
}

const hasBytes = (value: DiffValue | null): value is Extract<DiffValue, { bytes: Buffer }> =>
  value?.state === "open" || value?.state === "masked";

function toValueLines(before: DiffValue | null, after: DiffValue | null): string[] {
  const isText = (side: DiffValue | null) =>
    side === null || (hasBytes(side) && classifyValueBytes(side.bytes) !== "binary");
  const valueSummary = [before, after]
    .filter((side) => side !== null)
    .map(summarizeValue)
    .join(" → ");
  if (!isText(before) || !isText(after)) return [`value: ${valueSummary}`];
  const decodeOpenValue = (side: DiffValue | null) => (hasBytes(side) ? side.bytes.toString("utf8") : "");
  const diff = diffTexts(decodeOpenValue(before), decodeOpenValue(after), { pretty: true });
  if (diff.kind === "lines" && diff.hunks.length > 0) return toDiffLines(diff);
  if (diff.kind !== "lines") return [`value: ${valueSummary}, too large for a line-by-line diff`];
  return before !== null && after !== null && diff.pretty
    ? ["the same JSON with different formatting or order"]
    : ["an empty value"];
}

const marks = { same: " ", removed: "-", added: "+" } as const;

function toDiffLines({ hunks }: Extract<TextDiffResult, { kind: "lines" }>): string[] {
  return hunks.flatMap((hunk) => [
    `@@ -${hunk.beforeStart},${hunk.beforeLines} +${hunk.afterStart},${hunk.afterLines} @@`,
    ...hunk.lines.map(({ kind, parts }) => {
      const text = parts.map((part) => part.text).join("");
      return `${marks[kind]}${escapeKeepingTabs(text.replace(/\n$/, ""))}`;
    }),
  ]);
}

function summarizeValue(value: DiffValue): string {
  if (value.state === "too-large") return `${formatBinaryBytes(value.bytes)}, too large to show`;
  if (value.state === "closed") {
    return `redacted by rule ${escapeForTerminal(value.rule)} (${formatBinaryBytes(value.bytes)}, fingerprint ${value.fingerprint})`;
  }
  const { bytes } = value;
  const kind = classifyValueBytes(bytes) === "binary" ? "binary" : "text";
  if (value.state === "masked") return `${kind} with redacted secrets`;
  const digest = hash("sha256", bytes);
  return `${kind}, ${formatBinaryBytes(bytes.length)}, SHA-256 ${digest.slice(0, 16)}…`;
}

/** For programs: whole values, or `{ state: "closed" }` with their length and fingerprint. */
export function toJsonValues(values: DifferenceValues): object {
  if (values.of === "record") {
    const fields = values.fields.map(({ path, before, after, churn }) => ({
      path,
      // A missing field is left out.
      ...(before !== undefined && { before: toPlainJson(before) }),
      ...(after !== undefined && { after: toPlainJson(after) }),
      churn,
    }));
    return { fields };
  }
  return { values: { before: toJsonValue(values.before), after: toJsonValue(values.after) } };
}

function toJsonValue(value: DiffValue | null): object | null {
  if (!hasBytes(value)) return value;
  const { state, bytes } = value;
  const form = classifyValueBytes(bytes);
  const content = bytes.toString(form === "binary" ? "base64" : "utf8");
  // Other field names, so that no script takes a masked value for the real one.
  if (state === "masked")
    return { state, form, [form === "binary" ? "maskedBase64" : "maskedText"]: content };
  return { state, form, bytes: bytes.length, [form === "binary" ? "base64" : "text"]: content };
}
