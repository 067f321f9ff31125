import { formatAndList } from "#core/kernel/words.ts";
import type { OtherRecord, RecordKind } from "../records/visitor.ts";
import type { ByConsul, FieldDifference } from "./contract.ts";
import { type LoadedField, loadedFields, loadedRecords } from "./derived.ts";
import { isOf } from "./derived-fields.ts";
import { diffFields } from "./field-differences.ts";
import { type Names, namesBelow } from "./names.ts";

/**
 * These records are Protocol Buffers, which leave out empty fields. A missing field therefore says nothing about the
 * version.
 */
const sparseKinds: ReadonlySet<RecordKind> = new Set([
  "peering",
  "peering-trust-bundle",
  "peering-secret",
  "resource",
  "namespace",
  "partition",
]);
const namesMax = 5;

/**
 * Explains why a record on both sides changed during a load. Returns null unless every difference has a reason, because
 * a user's change in the same record must stay visible.
 * @param consul the Consul that loaded it, "Consul 1.21.4" or only "Consul"
 */
export function explainChange(before: OtherRecord, after: OtherRecord, consul: string): ByConsul | null {
  const fields = diffFields(before.fields, after.fields, before).filter(({ churn }) => !churn);
  const unknown: string[] = [];
  const known: LoadedField[] = [];
  for (const field of fields) {
    const rule = ruleOf(before, after, field);
    if (rule !== undefined) known.push(rule);
    else if (!sparseKinds.has(before.kind) && isUnknownField(field)) unknown.push(nameOf(field.path));
    else return null;
  }
  if (unknown.length > 0) return { act: "lost", text: `${consul} doesn't support ${listed(unknown)}.` };
  const lost = known.find(({ act }) => act === "lost");
  if (lost !== undefined) return { act: "lost", text: `${consul} ${lost.why}.` };
  const [first] = known;
  return first === undefined ? null : migrated(consul, first.why);
}

export function migrated(consul: string, why: string): ByConsul {
  return { act: "migrated", text: `Migrated by ${consul}: ${why}.` };
}

/**
 * Explains a record that exists only on the later side and that no user created.
 * @param wasThere whether the earlier side has a record
 */
export function explainAdded(
  kind: RecordKind,
  identity: string,
  consul: string,
  wasThere: (kind: RecordKind, identity: string) => boolean,
): ByConsul | null {
  const record = loadedRecords.find(
    (one) =>
      one.kind === kind && isOf(one, identity) && (one.without === undefined || !wasThere(...one.without)),
  );
  return record === undefined ? null : migrated(consul, record.why);
}

function ruleOf(
  { kind, identity }: OtherRecord,
  { fields: found }: OtherRecord,
  { path, before, after }: FieldDifference,
): LoadedField | undefined {
  const whole = path.join(".");
  return loadedFields.find(
    (rule) =>
      rule.kind === kind &&
      rule.path === whole &&
      isOf(rule, identity) &&
      rule.when({ before, after, found }),
  );
}

/**
 * Whether the later Consul doesn't know this field. It writes all fields of its own structures, also empty ones. In a
 * map with names chosen by users, a missing entry was removed by a user.
 */
function isUnknownField({ path, before, after }: FieldDifference): boolean {
  if (before === undefined || after !== undefined) return false;
  let names: Names = "fields";
  for (const [at, step] of path.slice(0, -1).entries()) {
    if (typeof step === "string") names = namesBelow(names, step, path[at - 1]);
    else if (names === "keys") names = "fields";
  }
  return names === "fields" && typeof path[path.length - 1] === "string";
}

/** The name that users know: without the outer part that all fields of the record share. */
function nameOf(path: FieldDifference["path"]): string {
  const [first] = path;
  const inner = first === "Service" || first === "Entry" || first === "Check" ? path.slice(1) : path;
  return (inner.length === 0 ? path : inner).filter((step) => typeof step === "string").join(".");
}

function listed(names: readonly string[]): string {
  const all = [...new Set(names)];
  const shown = all.slice(0, namesMax);
  const more = all.length - shown.length;
  if (more > 0) return `${shown.join(", ")} and ${more} more`;
  return formatAndList(shown);
}
