// Finds the fields of a record that differ. Browser-safe. Works on redacted and complete fields.
import { diffArrays } from "diff";
import { isRecordFields } from "../records/msgpack-reader.ts";
import type { DecodedFieldValue, RecordFields } from "../records/visitor.ts";
import { isRedactedValue } from "../redaction/redacted-value.ts";
import { type FieldPosition, isMapEncodedAsPairs, toCanonicalField } from "./canonical.ts";
import type { ArchiveFieldDifference } from "./contract.ts";
import { type FieldOwner, isDerivedField, isRepeatedNodeField } from "./derived-fields.ts";
import { classifyNestedNames } from "./field-naming.ts";

/** Longer lists, and lists with more changed items, are reported as a whole. */
const listItemsMax = 2_000;
const listEditsMax = 400;

/**
 * Returns the fields that differ between two records of the same kind and identity, sorted by name. A missing field
 * equals an empty one, except where users choose the names. Fields that a service or check repeats from its node are
 * left out, as in the comparison.
 *
 * @param owner the record of these fields, to recognize churn beyond raft indexes
 */
export function diffRecordFields(
  before: RecordFields,
  after: RecordFields,
  owner: FieldOwner = {},
): ArchiveFieldDifference[] {
  const walk: Walk = { owner, found: [] };
  const omitForeignFields = (fields: RecordFields): RecordFields =>
    Object.fromEntries(Object.entries(fields).filter(([name]) => !isRepeatedNodeField(owner, name, fields)));
  diffMaps(walk, { path: [], naming: "fields" }, omitForeignFields(before), omitForeignFields(after));
  return walk.found;
}

type Walk = { readonly owner: FieldOwner; readonly found: ArchiveFieldDifference[] };

/** @param inside the position of the fields; `naming` says who chose their names */
function diffMaps(walk: Walk, inside: FieldPosition, before: RecordFields, after: RecordFields): void {
  for (const name of [...new Set([...Object.keys(before), ...Object.keys(after)])].sort()) {
    diffValues(
      walk,
      { ...inside, path: [...inside.path, name] },
      getOwnField(before, name),
      getOwnField(after, name),
    );
  }
}

/** The fields can come from JSON, where an object has a prototype. */
function getOwnField(fields: RecordFields, name: string): DecodedFieldValue | undefined {
  return Object.hasOwn(fields, name) ? fields[name] : undefined;
}

function diffValues(
  walk: Walk,
  position: FieldPosition,
  before: DecodedFieldValue | undefined,
  after: DecodedFieldValue | undefined,
): void {
  if (isSameValue(position, before, after, null)) {
    return;
  }
  const foundBefore = walk.found.length;
  const below = toInnerPosition(position);
  if (
    isRecordFields(before) &&
    isRecordFields(after) &&
    !isRedactedValue(before) &&
    !isRedactedValue(after)
  ) {
    diffMaps(walk, below, before, after);
  } else if (isPlainList(before) && isPlainList(after)) {
    diffLists(walk, { ...below, naming: below.naming === "keys" ? "fields" : below.naming }, before, after);
  }
  // An entry with only empty fields differs from a missing one, although none of its fields does.
  if (walk.found.length === foundBefore) {
    addDifference(walk, position, before, after);
  }
}

/** The same path, with the `naming` that apply inside the value. Items of a list inherit them. */
function toInnerPosition({ path, naming }: FieldPosition): FieldPosition {
  const name = path[path.length - 1];
  return {
    path,
    naming: typeof name === "string" ? classifyNestedNames(naming, name, path[path.length - 2]) : naming,
  };
}

function addDifference(
  walk: Walk,
  position: FieldPosition,
  before: DecodedFieldValue | undefined,
  after: DecodedFieldValue | undefined,
): void {
  // An item of a list exists or doesn't. In a block, all differences can come from Consul.
  const isItem = typeof position.path[position.path.length - 1] === "number";
  const churn =
    isDerivedField(walk.owner, position.path, after ?? before) ||
    (!isItem && isSameValue(position, before, after, walk.owner));
  walk.found.push({ path: position.path, before, after, churn });
}

function isSameValue(
  position: FieldPosition,
  before: DecodedFieldValue | undefined,
  after: DecodedFieldValue | undefined,
  owner: FieldOwner | null,
): boolean {
  return (
    toCanonicalField(before ?? null, position, owner) === toCanonicalField(after ?? null, position, owner)
  );
}

function isPlainList(value: DecodedFieldValue | undefined): value is readonly DecodedFieldValue[] {
  return Array.isArray(value) && !isMapEncodedAsPairs(value);
}

/** Finds items that were added, removed or changed in place. Finds none if there are too many. */
function diffLists(
  walk: Walk,
  position: FieldPosition,
  before: readonly DecodedFieldValue[],
  after: readonly DecodedFieldValue[],
): void {
  if (Math.max(before.length, after.length) > listItemsMax) {
    return;
  }
  const toItemPosition = (item: number): FieldPosition => ({ ...position, path: [...position.path, item] });
  const toCanonicalItems = (list: readonly DecodedFieldValue[]) =>
    list.map((item) => toCanonicalField(item, toItemPosition(0), null));
  const runs = diffArrays(toCanonicalItems(before), toCanonicalItems(after), { maxEditLength: listEditsMax });
  if (runs === undefined) {
    return;
  }
  let atBefore = 0;
  let atAfter = 0;
  for (const [index, run] of runs.entries()) {
    const next = runs[index + 1];
    const isReplaced = run.removed && next?.added === true && next.count === run.count;
    for (let item = 0; item < run.count; item++) {
      if (isReplaced) {
        diffValues(walk, toItemPosition(atAfter + item), before[atBefore + item], after[atAfter + item]);
      } else if (run.removed) {
        addDifference(walk, toItemPosition(atBefore + item), before[atBefore + item], undefined);
      } else if (run.added && !isReplacement(runs[index - 1], run.count)) {
        addDifference(walk, toItemPosition(atAfter + item), undefined, after[atAfter + item]);
      }
    }
    atBefore += run.added ? 0 : run.count;
    atAfter += run.removed ? 0 : run.count;
  }
}

/** Whether the added run replaces the removed run before it and was reported with it. */
function isReplacement(before: { removed: boolean; count: number } | undefined, count: number): boolean {
  return before?.removed === true && before.count === count;
}
