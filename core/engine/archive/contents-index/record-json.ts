import { newFields } from "../records/new-fields.ts";
import type { DecodedFieldValue, RecordFields } from "../records/visitor.ts";
import { createDamagedIndexError } from "./errors.ts";
import { depthMax, fieldBytesMax, recordCharsMax } from "./limits.ts";

/** Replaces a value that is too large for the index. */
export type CutValue = {
  readonly cut: true;
  /** The length of the removed value: bytes of text or bytes, characters of JSON for lists and objects. */
  readonly bytes: number;
};

/** Distinguishes a cut value from all other field values. */
export function isCutValue(value: unknown): value is CutValue {
  return typeof value === "object" && value !== null && "cut" in value && value.cut === true;
}

/** The same for fields as JSON, at any depth. */
export const hasCutValue = (json: string): boolean => json.includes('{"cut":true');

/** Whether an index leaves out a part of these fields. */
export const isCutInIndex = (fields: RecordFields): boolean => hasCutValue(encodeFieldsWithinLimit(fields));

// JSON has no bytes, no integers beyond 2^53, no NaN and no -0. Each is written as an object whose first key is "$". An
// object with its own key "$" is written as pairs, so that nothing is ambiguous.

/** Encodes fields as one line of JSON. `decodeFields` restores them exactly, except for values that are too large. */
export function encodeFieldsWithinLimit(fields: RecordFields): string {
  const whole = isPlainJson(fields, 0) ? JSON.stringify(fields) : encodeValue(fields, 0);
  if (whole.length <= recordCharsMax) return whole;
  const short: Record<string, DecodedFieldValue> = Object.create(null);
  for (const [name, value] of Object.entries(fields)) {
    const chars = encodeValue(value, 1).length;
    short[name] = chars > fieldBytesMax / 4 ? { cut: true, bytes: chars } : value;
  }
  const rest = encodeValue(short, 0);
  if (rest.length <= recordCharsMax) return rest;
  return encodeValue({ record: { cut: true, bytes: whole.length } }, 0);
}

/** Whether `JSON.stringify`, which is several times as fast, gives the same text as `encodeValue`. */
function isPlainJson(value: DecodedFieldValue | undefined, depth: number): boolean {
  if (typeof value === "string") return value.length * 3 <= fieldBytesMax;
  if (typeof value === "number") return Number.isFinite(value) && !Object.is(value, -0);
  if (typeof value === "boolean" || value === null) return true;
  if (typeof value !== "object" || value instanceof Uint8Array || depth >= depthMax) return false;
  if (isList(value)) return value.every((item) => isPlainJson(item, depth + 1));
  for (const name in value) if (name === "$" || !isPlainJson(value[name], depth + 1)) return false;
  return true;
}

function encodeValue(value: DecodedFieldValue, depth: number): string {
  switch (typeof value) {
    case "string":
      return value.length * 3 > fieldBytesMax && Buffer.byteLength(value) > fieldBytesMax
        ? encodeTruncationMarker(Buffer.byteLength(value))
        : JSON.stringify(value);
    case "bigint":
      return `{"$":"int","v":"${value}"}`;
    case "number":
      return Number.isFinite(value) && !Object.is(value, -0)
        ? String(value)
        : `{"$":"float","v":"${Object.is(value, -0) ? "-0" : value}"}`;
    case "boolean":
      return String(value);
    default:
      return value === null ? "null" : encodeObject(value, depth);
  }
}

function encodeObject(value: Exclude<DecodedFieldValue & object, null>, depth: number): string {
  if (value instanceof Uint8Array) {
    if (value.length > fieldBytesMax) return encodeTruncationMarker(value.length);
    return `{"$":"bytes","v":"${Buffer.from(value).toString("base64")}"}`;
  }
  if (depth >= depthMax) return encodeTruncationMarker(0);
  if (isList(value)) {
    let list = "";
    for (const item of value) list += `${list === "" ? "" : ","}${encodeValue(item, depth + 1)}`;
    return `[${list}]`;
  }
  if ("$" in value) {
    const list = Object.entries(value).map(
      ([name, fieldValue]) => `[${JSON.stringify(name)},${encodeValue(fieldValue, depth + 1)}]`,
    );
    return `{"$":"object","v":[${list.join(",")}]}`;
  }
  let pairs = "";
  for (const name in value) {
    pairs += `${pairs === "" ? "" : ","}${JSON.stringify(name)}:${encodeValue(value[name] ?? null, depth + 1)}`;
  }
  return `{${pairs}}`;
}

function isList(value: object): value is readonly DecodedFieldValue[] {
  return Array.isArray(value);
}

function encodeTruncationMarker(bytes: number): string {
  return `{"cut":true,"bytes":${bytes}}`;
}

/** @throws ContentsIndexError DAMAGED */
export function decodeFields(json: unknown): RecordFields {
  const value = decodeValue(json, 0);
  if (typeof value !== "object" || value === null || value instanceof Uint8Array || isList(value)) {
    throw createDamagedIndexError("the fields of a record are no object");
  }
  return value;
}

function decodeValue(json: unknown, depth: number): DecodedFieldValue {
  if (depth > depthMax + 2) throw createDamagedIndexError("a record is nested too deeply");
  if (json === null || typeof json === "boolean" || typeof json === "number" || typeof json === "string") {
    return json;
  }
  if (Array.isArray(json)) return json.map((item) => decodeValue(item, depth + 1));
  if (typeof json !== "object") throw createDamagedIndexError("a record holds what JSON has not");
  const object = json as Record<string, unknown>;
  if ("$" in object) return decodeMarked(object.$, object.v, depth);
  const fields = newFields();
  for (const name in object) fields[name] = decodeValue(object[name], depth + 1);
  return fields;
}

function decodeMarked(mark: unknown, content: unknown, depth: number): DecodedFieldValue {
  if (mark === "object" && Array.isArray(content)) return toObject(content, depth);
  if (typeof content !== "string") throw createDamagedIndexError("a marked value has no content");
  if (mark === "bytes") return Uint8Array.from(Buffer.from(content, "base64"));
  if (mark === "float") return Number(content);
  if (mark === "int" && /^-?\d{1,400}$/.test(content)) return BigInt(content);
  throw createDamagedIndexError("a record has an unknown mark");
}

function toObject(pairs: readonly unknown[], depth: number): RecordFields {
  const fields: Record<string, DecodedFieldValue> = Object.create(null);
  for (const pair of pairs) {
    if (!Array.isArray(pair)) throw createDamagedIndexError("a record has a field that is no pair");
    fields[String(pair[0])] = decodeValue(pair[1], depth + 1);
  }
  return fields;
}
