import { isRecord } from "#core/kernel/collections/is-record.ts";

type Fields = Readonly<Record<string, unknown>>;
/** A line of a record. A heading has no value, so it never counts as a changed field. */
export type FieldLine = { text: string; heading: boolean };

// Texts that look like a word or sentence need no quotes. Those that look like another type do.
const plainText = /^[A-Za-z_/][\w./@ -]*$/;
const reserved = new Set(["true", "false", "null", "yes", "no", "on", "off"]);

/** The fields of a record as `name: value` lines, with nested ones indented. */
export function toFieldLines(fields: Fields | null): FieldLine[] {
  return fields === null ? [] : toIndentedLines(fields, "");
}

function toIndentedLines(fields: Fields, indent: string): FieldLine[] {
  return Object.entries(fields).flatMap(([name, value]) => {
    const label = `${indent}${name}:`;
    if (isRecord(value) && Object.keys(value).length > 0) {
      return [createHeading(label), ...toIndentedLines(value, `${indent}  `)];
    }
    if (Array.isArray(value) && value.some((item) => typeof item === "object" && item !== null)) {
      return [
        createHeading(label),
        ...value.map((item) => createLine(`${indent}  - ${formatInlineYaml(item)}`)),
      ];
    }
    return [createLine(`${label} ${formatInlineYaml(value)}`)];
  });
}

const createLine = (text: string): FieldLine => ({ text, heading: false });
const createHeading = (text: string): FieldLine => ({ text, heading: true });

function formatInlineYaml(value: unknown): string {
  if (typeof value === "string")
    return plainText.test(value) && !reserved.has(value.toLowerCase()) ? value : JSON.stringify(value);
  if (Array.isArray(value)) return `[${value.map(formatInlineYaml).join(", ")}]`;
  if (isRecord(value)) {
    return `{${Object.entries(value)
      .map(([name, inner]) => `${name}: ${formatInlineYaml(inner)}`)
      .join(", ")}}`;
  }
  return JSON.stringify(value) ?? "null";
}
