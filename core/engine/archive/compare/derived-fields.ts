import { isRecordFields } from "../records/msgpack-reader.ts";
import type { DecodedFieldValue, RecordKind } from "../records/visitor.ts";
import { type DerivedField, derivedFields, derivedRecords } from "./derived.ts";

/** Which record a field belongs to; a field list of unknown origin has neither, and then only indexes are churn. */
export type FieldOwner = { readonly kind?: RecordKind; readonly identity?: string };

/** Raft indexes: they show when a record was written, not its content. */
const indexFields: ReadonlySet<string> = new Set(["CreateIndex", "ModifyIndex", "PrimaryModifyIndex"]);

/** Grouped by kind and last step, because nearly no field has an entry. */
const byKind = new Map<RecordKind | undefined, Map<string, DerivedField[]>>();
for (const field of derivedFields) {
  const fields = byKind.get(field.kind) ?? new Map<string, DerivedField[]>();
  const name = field.path.slice(field.path.lastIndexOf(".") + 1);
  byKind.set(field.kind, fields.set(name, [...(fields.get(name) ?? []), field]));
}
const deepest = Math.max(...derivedFields.map(({ path }) => path.split(".").length));

/** Whether Consul writes this field automatically, so that a difference doesn't matter to users. */
export function isDerivedField(
  { kind, identity = "" }: FieldOwner,
  path: readonly (string | number)[],
  value: DecodedFieldValue | undefined,
): boolean {
  const name = path[path.length - 1];
  // A map with names chosen by users can have such a key, but its value is a text there.
  if (typeof name === "string" && indexFields.has(name)) {
    return typeof value === "number" || typeof value === "bigint";
  }
  const fields = path.length > deepest ? undefined : byKind.get(kind);
  if (fields === undefined || typeof name !== "string") {
    return false;
  }
  // A gateway's virtual IPs have the service's name after a colon.
  const colon = name.indexOf(":");
  const candidates = fields.get(colon < 0 ? name : name.slice(0, colon));
  if (candidates === undefined) {
    return false;
  }
  const whole = path.join(".");
  return candidates.some(
    (field) =>
      (whole === field.path || whole.startsWith(`${field.path}:`)) && appliesToIdentity(field, identity),
  );
}

/** Whether all differences of this record come from Consul itself. */
export function isDerivedRecord(kind: RecordKind, identity: string): boolean {
  return derivedRecords.some((record) => record.kind === kind && appliesToIdentity(record, identity));
}

export function appliesToIdentity({ of }: { readonly of?: RegExp }, identity: string): boolean {
  return of === undefined || of.test(identity);
}

/**
 * The parts of a Register record that belong to its node. Consul repeats them in the record of each service and
 * check, where a change of the node would otherwise count again.
 */
const nodeFields: ReadonlySet<string> = new Set([
  "ID",
  "Address",
  "TaggedAddresses",
  "NodeMeta",
  "Locality",
  "SkipNodeUpdate",
  "CreateIndex",
  "ModifyIndex",
]);

/** Whether a top-level field belongs to another record and is not compared here. */
export function isRepeatedNodeField(
  owner: FieldOwner,
  name: string,
  fields: { readonly [name: string]: DecodedFieldValue },
): boolean {
  return (
    ((owner.kind === "service" && isRecordFields(fields.Service)) ||
      (owner.kind === "check" && isRecordFields(fields.Check))) &&
    nodeFields.has(name)
  );
}
