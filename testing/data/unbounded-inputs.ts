import { z } from "zod";

type Schema = z.core.$ZodType;

/** Whether a pattern covers the whole text, and repeats nothing without a maximum. */
function isClosed(pattern: unknown): boolean {
  if (!(pattern instanceof RegExp)) return false;
  const syntax = pattern.source.replace(/\\.|\[(?:\\.|[^\]])*\]/g, "x");
  return /^\^.*\$$/.test(syntax) && !/[+*]|,\}/.test(syntax);
}

const hasLimit = ({ _zod: { def } }: Schema): boolean =>
  [def, ...(def.checks ?? []).map((one) => one._zod.def)].some(
    (one) => ("check" in one && one.check === "max_length") || ("pattern" in one && isClosed(one.pattern)),
  );

/** A record's limit is a refinement, which can't be inspected, so its schema states it, too. */
const states = (schema: Schema, limit: "maxProperties" | "maxJsonLength"): boolean =>
  z.globalRegistry.get(schema)?.[limit] !== undefined;

/** The parts of a schema, each with its step in the path. */
function partsOf(schema: Schema): [step: string, part: Schema][] {
  const { def } = (schema as z.core.$ZodTypes)._zod;
  if ("innerType" in def) return [["", def.innerType]];
  if (def.type === "object") {
    const fields = Object.entries(def.shape).map(([name, part]): [string, Schema] => [`.${name}`, part]);
    return def.catchall === undefined ? fields : [...fields, [".*", def.catchall]];
  }
  if (def.type === "array") return [["[]", def.element]];
  if (def.type === "tuple")
    return [...def.items, ...(def.rest ? [z.array(def.rest)] : [])].map((part) => ["[]", part]);
  if (def.type === "union") return def.options.map((part) => ["", part]);
  if (def.type === "intersection") return [def.left, def.right].map((part) => ["", part]);
  if (def.type === "record")
    return [
      [" (names)", def.keyType],
      [".*", def.valueType],
    ];
  // The second part of a pipe only gets the first one's output. A transformation as the first part limits nothing.
  if (def.type === "pipe") return [["", def.in._zod.def.type === "transform" ? def.out : def.in]];
  return [];
}

const small = ["boolean", "enum", "literal", "never", "null", "number", "undefined"];

function isBounded(schema: Schema): boolean {
  const { def } = (schema as z.core.$ZodTypes)._zod;
  if (def.type === "string" || def.type === "array") return hasLimit(schema);
  if (def.type === "record") return def.keyType._zod.def.type === "enum" || states(schema, "maxProperties");
  return small.includes(def.type) || def.type === "object" || partsOf(schema).length > 0;
}

/** The paths of all texts, lists and records without a maximum size. An unknown type counts as one, too. */
export function unboundedInputs(schema: Schema, path = ""): string[] {
  if (states(schema, "maxJsonLength")) return [];
  const inside = partsOf(schema).flatMap(([step, part]) => unboundedInputs(part, path + step));
  return [...new Set(isBounded(schema) ? inside : [`${path}: ${schema._zod.def.type}`, ...inside])];
}
