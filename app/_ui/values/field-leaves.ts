import type { ComparedField } from "#core/inspect/comparisons/contract.ts";

type Value = NonNullable<ComparedField["before"]> | null;
type Map = { [name: string]: Value };

const depthMax = 6;
const leavesMax = 400;
const indexNames = /(?:^|\.)(?:CreateIndex|ModifyIndex)$/;

/**
 * Splits the fields of a record on only one side down to single values, because a whole service as one block of JSON is
 * unreadable. Leaves out empty, false and zero values, which Consul adds automatically, and indexes.
 */
export function flattenOneSidedFields(fields: readonly ComparedField[]): ComparedField[] {
  const leaves: ComparedField[] = [];
  for (const field of fields) {
    if (field.before !== undefined && field.after !== undefined) leaves.push(field);
    else if (field.after !== undefined) addLeaves(leaves, field, field.path, field.after, "after", 0);
    else if (field.before !== undefined) addLeaves(leaves, field, field.path, field.before, "before", 0);
  }
  return leaves;
}

function addLeaves(
  leaves: ComparedField[],
  field: ComparedField,
  path: string,
  value: Value,
  side: "before" | "after",
  depth: number,
): void {
  if (isEmptyOrZeroValue(value)) return;
  if (isMap(value) && depth < depthMax && leaves.length < leavesMax) {
    for (const [name, inner] of Object.entries(value))
      addLeaves(leaves, field, `${path}.${name}`, inner, side, depth + 1);
    return;
  }
  const leaf = { path, churn: field.churn || indexNames.test(path) };
  leaves.push(side === "before" ? { ...leaf, before: value } : { ...leaf, after: value });
}

function isEmptyOrZeroValue(value: Value): boolean {
  if (value === null || value === "" || value === false || value === 0) return true;
  return typeof value === "object" && Object.keys(value).length === 0;
}

/** Whether a value is a map of fields, not a list, a secret or bytes. */
function isMap(value: Value): value is Map {
  return (
    typeof value === "object" &&
    value !== null &&
    !Array.isArray(value) &&
    !("redacted" in value) &&
    !("base64" in value)
  );
}
