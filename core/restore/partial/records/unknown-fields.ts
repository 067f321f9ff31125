import { findDifferingFields } from "./differences.ts";
import { isZero, omitFields, type PlainFields } from "./kind.ts";

/** Consul sets them itself with every write. */
const consulFields = [
  "ID",
  "Hash",
  "CreateTime",
  "CreatedAt",
  "UpdatedAt",
  "CreateIndex",
  "ModifyIndex",
  "RaftIndex",
  "Precedence",
  "Syntax",
];

export const pickUnknownFields = (record: PlainFields, knownNames: readonly string[]): PlainFields =>
  omitFields(record, new Set([...knownNames, ...consulFields]));

/** Known fields. A request only omits them if they have their default, link to a deleted record, or can't be changed. */
const handledFields = [
  "EnterpriseMeta",
  "Namespace",
  "Partition",
  "SourcePartition",
  "DestinationPartition",
  "Policies",
  "Roles",
  "SecretID",
  "ExpirationTime",
  "ExpirationTTL",
  "Type",
  "TokenNameFormat",
];

/** The fields of a snapshot's record that Snapkeep doesn't know, and that the record therefore wouldn't get back. */
export function findUnwrittenFields(stored: PlainFields, body: PlainFields, live: PlainFields): string[] {
  // A config entry is written with all its fields.
  if ("Entry" in stored) return [];
  const unknown = pickUnknownFields(stored, [...Object.keys(body), ...handledFields]);
  return findDifferingFields(unknown, live).filter((name) => !isZero(unknown[name] ?? null));
}
