import { formatAndList } from "#core/kernel/text/format-text.ts";
import type { OtherRecord, RecordKind } from "../records/visitor.ts";
import type { ArchiveFieldDifference, AutomaticChange } from "./contract.ts";
import { type LoadedField, loadedFields, loadedRecords } from "./derived.ts";
import { appliesToIdentity } from "./derived-fields.ts";
import { diffRecordFields } from "./field-differences.ts";
import { classifyNestedNames, type FieldNaming } from "./field-naming.ts";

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
export function explainAutomaticChange(
  before: OtherRecord,
  after: OtherRecord,
  consul: string,
): AutomaticChange | null {
  const fields = diffRecordFields(before.fields, after.fields, before).filter(({ churn }) => !churn);
  const unknown: string[] = [];
  const matchedRules: LoadedField[] = [];
  for (const field of fields) {
    const rule = findLoadRule(before, after, field);
    if (rule !== undefined) matchedRules.push(rule);
    else if (!sparseKinds.has(before.kind) && isDroppedStructField(field))
      unknown.push(formatFieldName(field.path));
    else return null;
  }
  if (unknown.length > 0)
    return { act: "lost", text: `${consul} doesn't support ${formatNameList(unknown)}.` };
  const lost = matchedRules.find(({ act }) => act === "lost");
  if (lost !== undefined) return { act: "lost", text: `${consul} ${lost.why}.` };
  const [first] = matchedRules;
  return first === undefined ? null : createMigrationNote(consul, first.why);
}

export function createMigrationNote(consul: string, why: string): AutomaticChange {
  return { act: "migrated", text: `Migrated by ${consul}: ${why}.` };
}

/**
 * Explains a record that exists only on the later side and that no user created.
 * @param wasThere whether the earlier side has a record
 */
export function explainRecordAddedByConsul(
  kind: RecordKind,
  identity: string,
  consul: string,
  wasThere: (kind: RecordKind, identity: string) => boolean,
): AutomaticChange | null {
  const record = loadedRecords.find(
    (candidate) =>
      candidate.kind === kind &&
      appliesToIdentity(candidate, identity) &&
      (candidate.without === undefined || !wasThere(...candidate.without)),
  );
  return record === undefined ? null : createMigrationNote(consul, record.why);
}

function findLoadRule(
  { kind, identity }: OtherRecord,
  { fields: loadedRecordFields }: OtherRecord,
  { path, before, after }: ArchiveFieldDifference,
): LoadedField | undefined {
  const whole = path.join(".");
  return loadedFields.find(
    (rule) =>
      rule.kind === kind &&
      rule.path === whole &&
      appliesToIdentity(rule, identity) &&
      rule.when({ before, after, found: loadedRecordFields }),
  );
}

/**
 * Whether the later Consul doesn't know this field. It writes all fields of its own structures, also empty ones. In a
 * map with names chosen by users, a missing entry was removed by a user.
 */
function isDroppedStructField({ path, before, after }: ArchiveFieldDifference): boolean {
  if (before === undefined || after !== undefined) return false;
  let names: FieldNaming = "fields";
  for (const [at, step] of path.slice(0, -1).entries()) {
    if (typeof step === "string") names = classifyNestedNames(names, step, path[at - 1]);
    else if (names === "keys") names = "fields";
  }
  return names === "fields" && typeof path[path.length - 1] === "string";
}

/** The name that users know: without the outer part that all fields of the record share. */
function formatFieldName(path: ArchiveFieldDifference["path"]): string {
  const [first] = path;
  const inner = first === "Service" || first === "Entry" || first === "Check" ? path.slice(1) : path;
  return (inner.length === 0 ? path : inner).filter((step) => typeof step === "string").join(".");
}

function formatNameList(names: readonly string[]): string {
  const uniqueNames = [...new Set(names)];
  const shownNames = uniqueNames.slice(0, namesMax);
  const more = uniqueNames.length - shownNames.length;
  if (more > 0) return `${shownNames.join(", ")} and ${more} more`;
  return formatAndList(shownNames);
}
