import { fromBase64 } from "#app/_ui/values/value-view-text.ts";
import { formatVirtualIp } from "#core/engine/archive/contract.ts";
import type { RecordRow, RedactedValueView } from "#core/inspect/contents/contract.ts";
import { maskText } from "#core/inspect/contents/names.ts";

export type BrowsedRecordFields = RecordRow["fields"];
export type BrowsedRecordField = BrowsedRecordFields[string];

/** The field at a path, or undefined if any part is missing. */
export function getField(
  fields: BrowsedRecordFields,
  ...path: readonly string[]
): BrowsedRecordField | undefined {
  let value: BrowsedRecordField | undefined = fields;
  for (const name of path) {
    if (!hasNestedFields(value) || !Object.hasOwn(value, name)) return undefined;
    value = value[name];
  }
  return value;
}

export function getFieldText(fields: BrowsedRecordFields, ...path: readonly string[]): string {
  const value = getField(fields, ...path);
  return typeof value === "string" || typeof value === "number" ? String(value) : "";
}

/** The names in a list of texts or of objects with a name, such as the links of tokens and roles. */
export function listItemNamesInField(fields: BrowsedRecordFields, ...path: readonly string[]): string[] {
  const value = getField(fields, ...path);
  if (!Array.isArray(value)) return [];
  return value
    .map((item) => {
      if (typeof item === "string") return item;
      if (isRedacted(item)) return maskText;
      if (!hasNestedFields(item)) return null;
      const name = ["Name", "ServiceName", "NodeName", "TemplateName", "ID"]
        .map((field) => item[field])
        .find((text) => typeof text === "string" && text !== "");
      return typeof name === "string" ? name : null;
    })
    .filter((text) => text !== null);
}

export function hasNestedFields(
  value: BrowsedRecordField | undefined,
): value is { [name: string]: BrowsedRecordField } {
  return typeof value === "object" && value !== null && !Array.isArray(value);
}

export function isRedacted(value: BrowsedRecordField): value is RedactedValueView {
  return hasNestedFields(value) && value.redacted === true && typeof value.fingerprint === "string";
}

/** The base64 of bytes that aren't text. */
export function getBase64Text(value: BrowsedRecordField): string | null {
  return hasNestedFields(value) && Object.keys(value).length === 1 && typeof value.base64 === "string"
    ? value.base64
    : null;
}

/** The offset of a virtual IP, or an empty text for other bytes. */
export function getVirtualIpField(fields: BrowsedRecordFields, ...path: readonly string[]): string {
  const base64 = getBase64Text(getField(fields, ...path) ?? null);
  return base64 === null ? "" : (formatVirtualIp(fromBase64(base64)) ?? "");
}

/** The length of a value that was too large for the index. */
export function getTruncatedLength(value: BrowsedRecordField): number | null {
  return hasNestedFields(value) && value.cut === true && typeof value.bytes === "number" ? value.bytes : null;
}

/** A time, or null if Go's time was never set. */
export function getFieldTime(fields: BrowsedRecordFields, ...path: readonly string[]): string | null {
  const text = getFieldText(fields, ...path);
  return text === "" || text.startsWith("0001-01-01") || Number.isNaN(Date.parse(text)) ? null : text;
}
