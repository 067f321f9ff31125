// Gives all records with the same meaning the same text. Browser-safe.

import { isRecordFields } from "../records/msgpack-reader.ts";
import { type DecodedFieldValue, type RecordFields, zeroTime } from "../records/visitor.ts";
import { type FieldOwner, isDerivedField, isRepeatedNodeField } from "./derived-fields.ts";
import { classifyNestedNames, type FieldNaming, isOptionalBlock } from "./field-naming.ts";

type CanonicalRecord = {
  /** The content that users care about. */
  readonly content: string;
  /** The fields that Consul writes automatically. */
  readonly churn: string;
};

/** The position of a value: the steps from the record's fields, and who chose the names next to it. */
export type FieldPosition = { readonly path: readonly (string | number)[]; readonly naming: FieldNaming };

/** The canonical text of a record's fields, without those that belong to another record (see `isRepeatedNodeField`). */
export function toCanonicalRecord(fields: RecordFields, owner: FieldOwner): CanonicalRecord {
  const writer: Writer = { owner, path: [], churn: "" };
  let content = "";
  for (const name of sortFieldNames(fields)) {
    if (!isRepeatedNodeField(owner, name, fields)) {
      content += serializeField(writer, name, fields[name] ?? null, "fields");
    }
  }
  return { content, churn: writer.churn };
}

/**
 * The canonical text of one field, or an empty text if it means the same as a missing field. The order of a map doesn't
 * matter.
 * @param owner null: the text also includes what Consul writes automatically
 */
export function toCanonicalField(
  value: DecodedFieldValue,
  { path, naming }: FieldPosition,
  owner: FieldOwner | null,
): string {
  const name = path[path.length - 1];
  const writer: Writer = { owner, path: path.slice(0, -1), churn: "" };
  if (typeof name === "string") {
    return serializeField(writer, name, value, naming);
  }
  writer.path.push(name ?? 0);
  return serializeValue(writer, value, naming);
}

type Writer = { readonly owner: FieldOwner | null; readonly path: (string | number)[]; churn: string };

function serializeField(writer: Writer, name: string, value: DecodedFieldValue, naming: FieldNaming): string {
  if (isEquivalentToMissing(name, value, naming)) {
    return "";
  }
  const parent = writer.path[writer.path.length - 1];
  writer.path.push(name);
  const isDerived = writer.owner !== null && isDerivedField(writer.owner, writer.path, value);
  const text = serializeValue(writer, value, classifyNestedNames(naming, name, parent));
  writer.path.pop();
  // All its contents are empty or written by Consul.
  if (text === "{}" && naming !== "keys" && !isOptionalBlock(name)) {
    return "";
  }
  const field = `${name.length}.${name}=${text};`;
  if (!isDerived) {
    return field;
  }
  writer.churn += `${writer.path.join("\0")}\0${field}`;
  return "";
}

const goName = /^[A-Z][A-Za-z0-9]*$/;

function isEquivalentToMissing(name: string, value: DecodedFieldValue, naming: FieldNaming): boolean {
  if (value === null || (typeof value === "object" && isEmpty(value))) {
    return true;
  }
  return (
    naming === "fields" &&
    goName.test(name) &&
    (value === "" || value === 0 || value === false || value === zeroTime)
  );
}

function serializeValue(writer: Writer, value: DecodedFieldValue, naming: FieldNaming): string {
  switch (typeof value) {
    case "string":
      return `s${value.length}.${value}`;
    case "number":
    case "bigint":
      return `n${value}`;
    case "boolean":
      return value ? "t" : "f";
    default:
      return value === null ? "0" : serializeObject(writer, value, naming);
  }
}

function serializeObject(
  writer: Writer,
  value: Exclude<DecodedFieldValue, null>,
  naming: FieldNaming,
): string {
  if (value instanceof Uint8Array) {
    let text = `b${value.length}.`;
    for (const byte of value) {
      text += String.fromCharCode(byte);
    }
    return text;
  }
  if (isRecordFields(value)) {
    let text = "{";
    for (const name of sortFieldNames(value)) {
      text += serializeField(writer, name, value[name] ?? null, naming);
    }
    return `${text}}`;
  }
  // Only maps can have keys chosen by users. A list below such a name belongs to Consul's structures.
  const below = naming === "keys" ? "fields" : naming;
  const items = isList(value) ? value.map((item) => serializeValue(writer, item, below)) : [];
  return `[${(isMapEncodedAsPairs(value) ? items.sort() : items).join(",")}]`;
}

function isList(value: DecodedFieldValue): value is readonly DecodedFieldValue[] {
  return Array.isArray(value);
}

/** A map whose keys are structs or numbers is stored as pairs, in any order. Consul has no real lists of such pairs. */
export function isMapEncodedAsPairs(value: DecodedFieldValue): boolean {
  return (
    isList(value) &&
    value.length > 0 &&
    value.every((item) => isList(item) && item.length === 2 && isPair(item[0], item[1]))
  );
}

function isPair(key: DecodedFieldValue | undefined, value: DecodedFieldValue | undefined): boolean {
  return isRecordFields(key) || (isNumber(key) && !isNumber(value));
}

function isNumber(value: DecodedFieldValue | undefined): boolean {
  return typeof value === "number" || typeof value === "bigint";
}

function isEmpty(value: object): boolean {
  if (Array.isArray(value) || value instanceof Uint8Array) {
    return value.length === 0;
  }
  for (const _ in value) {
    return false;
  }
  return true;
}

/** Consul writes structs in order, so sorting is rarely needed. */
function sortFieldNames(map: RecordFields): string[] {
  const names = Object.keys(map);
  for (let at = 1; at < names.length; at++) {
    if ((names[at - 1] ?? "") > (names[at] ?? "")) {
      return names.sort();
    }
  }
  return names;
}
