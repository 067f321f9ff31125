// Browser-safe.
import { newFields } from "../records/new-fields.ts";
import type { DecodedFieldValue, RecordFields, RecordKind } from "../records/visitor.ts";
import { type FieldRules, type FieldTreatment, getFieldRules, isListed } from "./field-rules.ts";
import { isList } from "./redacted-value.ts";
import { opaqueKinds } from "./secret-fields.ts";
import { hasSecretPattern } from "./secret-shapes.ts";

/** Returns the replacement for a secret. The path consists of field names, and numbers for positions in lists. */
export type Replace = (value: DecodedFieldValue, path: readonly string[]) => DecodedFieldValue;

type Walk = {
  readonly rules: FieldRules;
  readonly isOpaque: boolean;
  readonly replace: Replace;
  /** The current path for `replace`, and the same without list positions for the rules. */
  readonly path: string[];
  readonly names: string[];
};

const depthMax = 64;

/** Replaces every secret, and copies only the objects and lists that contain one. Empty values (null, "", an empty list) stay. */
export function replaceSecrets(kind: RecordKind, fields: RecordFields, replace: Replace): RecordFields {
  const isOpaque = opaqueKinds.includes(kind);
  return walkObject({ rules: getFieldRules(kind), isOpaque, replace, path: [], names: [] }, fields, "open");
}

function walkObject(walk: Walk, fields: RecordFields, state: FieldTreatment): RecordFields {
  let copy: Record<string, DecodedFieldValue> | null = null;
  // Fields have no prototype or a plain one, so there are no inherited names. This is much faster than a list of pairs.
  for (const name in fields) {
    const value = fields[name] ?? null;
    if (isEmpty(value)) continue;
    walk.path.push(name);
    walk.names.push(name);
    const next = walkValue(walk, value, chooseChildTreatment(walk, name, value, fields, state));
    if (!Object.is(next, value)) {
      copy ??= newFields(fields);
      copy[name] = next;
    }
    walk.names.pop();
    walk.path.pop();
  }
  return copy ?? fields;
}

function chooseChildTreatment(
  walk: Walk,
  name: string,
  value: DecodedFieldValue,
  owner: RecordFields,
  state: FieldTreatment,
): FieldTreatment {
  if (state === "closed" || state === "whole") return state;
  if (typeof state === "object" && !isListed(state.except ?? [], name)) return "closed";
  return walk.rules.classifyField(walk.names, owner, value);
}

function walkValue(walk: Walk, value: DecodedFieldValue, state: FieldTreatment): DecodedFieldValue {
  if (isEmpty(value)) return value;
  if (state === "whole" || walk.path.length > depthMax) return walk.replace(value, [...walk.path]);
  if (typeof value !== "object" || value === null || value instanceof Uint8Array) {
    return isSecret(walk, value, state) ? walk.replace(value, [...walk.path]) : value;
  }
  if (!isList(value)) return walkObject(walk, value, state);
  const items = value.map((item, position) => {
    walk.path.push(String(position));
    const copy = walkValue(walk, item, state);
    walk.path.pop();
    return copy;
  });
  return items.every((item, position) => Object.is(item, value[position])) ? value : items;
}

/** The exceptions of a row only apply to objects. */
function isSecret(walk: Walk, value: DecodedFieldValue, state: FieldTreatment): boolean {
  if (state !== "open") return true;
  if (value instanceof Uint8Array) return walk.isOpaque;
  return typeof value === "string" && hasSecretPattern(value);
}

function isEmpty(value: DecodedFieldValue): boolean {
  if (value === null || value === "") return true;
  if (typeof value !== "object") return false;
  if (value instanceof Uint8Array || isList(value)) return value.length === 0;
  for (const _ in value) return false;
  return true;
}
