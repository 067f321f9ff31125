import type { z } from "zod";
import { isRecord } from "../collections/is-record.ts";
import { createFieldError } from "../errors.ts";

/** A request can have thousands of fields, and its error is logged. */
const namedFieldsMax = 50;

/** The paths of all fields that parsing would silently drop, such as `selections.0.onlyMising`. */
export function listUnknownFields(
  schema: z.core.$ZodType,
  value: unknown,
  at: readonly string[] = [],
): string[] {
  const { def } = (schema as z.core.$ZodTypes)._zod;
  if ("innerType" in def) return listUnknownFields(def.innerType, value, at);
  if (def.type === "pipe")
    return listUnknownFields(def.in._zod.def.type === "transform" ? def.out : def.in, value, at);
  if (def.type === "array" && Array.isArray(value))
    return value.flatMap((item, index) => listUnknownFields(def.element, item, [...at, String(index)]));
  if (!isRecord(value)) return [];
  if (def.type === "union") return listUnknownFieldsOfUnion(def.options as z.ZodType[], value, at);
  if (def.type !== "object" || def.catchall?._zod.def.type === "unknown") return [];
  return Object.entries(value).flatMap(([name, field]) => {
    const fieldSchema = Object.hasOwn(def.shape, name) ? def.shape[name] : undefined;
    const path = [...at, name];
    return fieldSchema === undefined ? [path.join(".")] : listUnknownFields(fieldSchema, field, path);
  });
}

/** Parsing uses the first option that fits. If none does, the user has probably meant the one that knows the most. */
function listUnknownFieldsOfUnion(
  options: readonly z.ZodType[],
  value: object,
  at: readonly string[],
): string[] {
  const fittingOption = options.find((option) => option.safeParse(value).success);
  const candidates = (fittingOption ? [fittingOption] : options).map((option) =>
    listUnknownFields(option, value, at),
  );
  return candidates.sort((a, b) => a.length - b.length)[0] ?? [];
}

/**
 * A misspelt field was often meant to prevent harm, so the request must not run without it.
 * @param advice a sentence to add.
 * @throws AppError `invalid_input` that names the fields.
 */
export function refuseUnknownFields(
  paths: readonly string[],
  advice = "See the API reference for this request's fields.",
): void {
  const names = paths.slice(0, namedFieldsMax).map((path) => path.slice(0, 100));
  const [field] = names;
  if (field === undefined) return;
  const more = paths.length > names.length ? ` and ${paths.length - names.length} more` : "";
  const userMessage = `Unknown ${names.length === 1 ? "field" : "fields"} ${names.map((name) => JSON.stringify(name)).join(", ")}${more}. ${advice}`;
  throw createFieldError(field, userMessage);
}
