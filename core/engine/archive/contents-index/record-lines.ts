import { parseTransientJson } from "#core/kernel/stored-json.ts";
import type { DecodedFieldValue, RecordKind } from "../records/visitor.ts";
import type { IndexedRecord } from "./contract.ts";
import { ContentsQueryError, createDamagedIndexError } from "./errors.ts";
import { decodeFields } from "./record-json.ts";

/** @throws ContentsIndexError DAMAGED */
export function decodeRecordLine(kind: RecordKind, line: string): IndexedRecord {
  let parts: unknown;
  try {
    parts = JSON.parse(line);
  } catch (error) {
    throw createDamagedIndexError("a record is no JSON", error);
  }
  if (!Array.isArray(parts) || parts.length !== 6)
    throw createDamagedIndexError("a record has not its parts");
  const [identity, type, typeName, offset, bytes, fields]: unknown[] = parts;
  const isSound =
    typeof identity === "string" &&
    typeof type === "number" &&
    typeof typeName === "string" &&
    typeof offset === "number" &&
    typeof bytes === "number";
  if (!isSound) throw createDamagedIndexError("a record has parts of the wrong kind");
  return { kind, identity, type, typeName, offset, bytes, fields: decodeFields(fields) };
}

/** `[identity,type,typeName,offset,bytes,fields]`. */
const lineHead = /^\[("[^"\\]*(?:\\.[^"\\]*)*"),\d+,"[^"\\]*(?:\\.[^"\\]*)*",\d+,\d+,/;

function matchLineHead(line: string): RegExpExecArray {
  const match = lineHead.exec(line);
  if (match === null) throw createDamagedIndexError("a record lacks its parts");
  return match;
}

/** Reads the identity without decoding the fields. @throws ContentsIndexError DAMAGED */
export const parseLineIdentity = (line: string): string =>
  parseTransientJson<string>(matchLineHead(line)[1] ?? "");

/** The fields as undecoded text. @throws ContentsIndexError DAMAGED */
export const extractFieldsText = (line: string): string => line.slice(matchLineHead(line)[0].length);

/** A text to search for. */
type RecordFilter = {
  /** Lower case; empty when everything is wanted. */
  readonly text: string;
  /** The same text as escaped in JSON. */
  readonly json: string;
  readonly matches: (record: IndexedRecord) => boolean;
};

const filterCharsMax = 256;

/** @throws ContentsQueryError if it has more than 256 characters */
export function toRecordFilter(filter: string): RecordFilter {
  if (filter.length > filterCharsMax) {
    throw new ContentsQueryError("filter", `A filter has at most ${filterCharsMax} characters.`);
  }
  const text = filter.toLowerCase();
  const json = JSON.stringify(text).slice(1, -1);
  const matches = (record: IndexedRecord) =>
    text === "" || record.identity.toLowerCase().includes(text) || containsText(record.fields, text);
  return { text, json, matches };
}

/** A fast check with false positives, so that most lines need no parsing. */
export function mayLineMatchFilter(line: string, needle: RecordFilter): boolean {
  return line.toLowerCase().includes(needle.json);
}

function containsText(value: DecodedFieldValue, text: string): boolean {
  if (typeof value === "string") return value.toLowerCase().includes(text);
  if (typeof value === "number" || typeof value === "bigint") return String(value).includes(text);
  if (typeof value !== "object" || value === null || value instanceof Uint8Array) return false;
  // Also searches the fingerprints of secrets, so that users can find other places with the same secret.
  return Object.values(value).some((child) => containsText(child, text));
}
