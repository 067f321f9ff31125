import { isRecord } from "#core/kernel/collections/is-record.ts";

/** `fields` is empty for bytes, and for JSON that has none. */
export type ApiBodyContent = { types: string[]; fields: ApiSchemaField[] };
/** A field of a body, a response or the query, in words. */
export type ApiSchemaField = {
  name: string;
  /** `string`, `integer or null`, `list of objects`, `"consistent" | "stale"`. */
  type: string;
  required: boolean;
  /** `at most 200 characters`, `5000 by default`. */
  notes: string[];
  /** The fields of an object, or of the objects in a list. */
  children: ApiSchemaField[];
};

export type JsonSchemaObject = Record<string, unknown>;

/** Deeper than any response. Ends recursive schemas. */
const depthMax = 8;

export const toObjectOrEmpty = (value: unknown): JsonSchemaObject => (isRecord(value) ? value : {});
export const toArrayOrEmpty = (value: unknown): unknown[] => (Array.isArray(value) ? value : []);
export const toStringOrEmpty = (value: unknown): string => (typeof value === "string" ? value : "");

/** The fields of an object's JSON schema, or an empty list for other types. */
export function listApiSchemaFields(
  schema: JsonSchemaObject,
  root: JsonSchemaObject = schema,
  depth = 0,
): ApiSchemaField[] {
  const target = resolveSchemaRef(schema, root);
  if (depth > depthMax || !isRecord(target.properties)) return [];
  const required = toArrayOrEmpty(target.required);
  return Object.entries(target.properties).map(([name, value]) =>
    toApiSchemaField(name, toObjectOrEmpty(value), required.includes(name), root, depth),
  );
}

export function toApiSchemaField(
  name: string,
  schema: JsonSchemaObject,
  required: boolean,
  root: JsonSchemaObject = schema,
  depth = 0,
): ApiSchemaField {
  const target = resolveSchemaRef(schema, root);
  const inner = listInnerObjects(schema, root);
  const [only] = inner;
  const children =
    inner.length <= 1 || depth >= depthMax
      ? listApiSchemaFields(only ?? {}, root, depth + 1)
      : inner.map((alternative, index) => ({
          name: index === 0 ? "either" : "or",
          type: "object",
          required: false,
          notes: [],
          children: listApiSchemaFields(alternative, root, depth + 1),
        }));
  return { name, type: describeType(schema, root), required, notes: describeConstraints(target), children };
}

/** The objects in a field: itself, the items of a list, or all alternatives. */
function listInnerObjects(
  schema: JsonSchemaObject,
  root: JsonSchemaObject,
  ancestors: readonly unknown[] = [],
): JsonSchemaObject[] {
  if (ancestors.includes(schema.$ref ?? schema)) return [];
  const inside = [...ancestors, schema.$ref ?? schema];
  const target = resolveSchemaRef(schema, root);
  const options = listAlternatives(target);
  if (options.length > 0) return options.flatMap((option) => listInnerObjects(option, root, inside));
  if (isRecord(target.items)) return listInnerObjects(target.items, root, inside);
  if (isRecord(target.properties)) return [target];
  return isRecord(target.additionalProperties)
    ? listInnerObjects(target.additionalProperties, root, inside)
    : [];
}

const listAlternatives = (schema: JsonSchemaObject): JsonSchemaObject[] =>
  [...toArrayOrEmpty(schema.anyOf), ...toArrayOrEmpty(schema.oneOf)].filter(isRecord);

/** Resolves a reference within the schema. An invalid one allows any value. */
function resolveSchemaRef(schema: JsonSchemaObject, root: JsonSchemaObject): JsonSchemaObject {
  const { $ref } = schema;
  if (typeof $ref !== "string") return schema;
  return $ref
    .split("/")
    .slice(1)
    .reduce<JsonSchemaObject>((at, part) => toObjectOrEmpty(at[part]), root);
}

/** A recursive type is only described once. */
const recursiveTypeText = "the same";

function describeType(
  schema: JsonSchemaObject,
  root: JsonSchemaObject,
  ancestors: readonly unknown[] = [],
): string {
  if (ancestors.includes(schema.$ref ?? schema)) return recursiveTypeText;
  const inside = [...ancestors, schema.$ref ?? schema];
  const target = resolveSchemaRef(schema, root);
  if ("const" in target) return JSON.stringify(target.const);
  const values = toArrayOrEmpty(target.enum);
  if (values.length > 0) return values.map((value) => JSON.stringify(value)).join(" | ");
  const options = listAlternatives(target);
  if (options.length > 0)
    return [...new Set(options.map((option) => describeType(option, root, inside)))].join(" or ");
  if (Array.isArray(target.type)) return target.type.map(String).join(" or ");
  if (target.type === "array") return describeArrayType(target, root, inside);
  if (target.type === "object" && isRecord(target.additionalProperties)) {
    return `object of ${pluralizeType(describeType(target.additionalProperties, root, inside))} by name`;
  }
  if (target.format === "date-time") return "time";
  if (target.format === "binary") return "bytes";
  return toStringOrEmpty(target.type) || "anything";
}

function describeArrayType(
  target: JsonSchemaObject,
  root: JsonSchemaObject,
  ancestors: readonly unknown[],
): string {
  const parts = toArrayOrEmpty(target.prefixItems).filter(isRecord);
  if (parts.length > 0) return `[${parts.map((part) => describeType(part, root, ancestors)).join(", ")}]`;
  return `list of ${pluralizeType(describeType(toObjectOrEmpty(target.items), root, ancestors))}`;
}

const pluralizeType = (type: string): string =>
  /^[a-z]+$/.test(type) && type !== "anything" ? `${type}s` : type;

const patternCharsMax = 40;

function describeConstraints(schema: JsonSchemaObject): string[] {
  const getNumber = (name: string) => (typeof schema[name] === "number" ? (schema[name] as number) : null);
  const notes: string[] = [];
  const min = getNumber("minimum");
  const max = getNumber("maximum");
  if (min !== null && min > Number.MIN_SAFE_INTEGER) notes.push(`from ${min}`);
  if (max !== null && max < Number.MAX_SAFE_INTEGER) notes.push(`up to ${max}`);
  const chars = getNumber("maxLength");
  if (chars !== null) notes.push(`at most ${chars} characters`);
  const items = getNumber("maxItems");
  if (items !== null) notes.push(`at most ${items}`);
  const pattern = toStringOrEmpty(schema.pattern);
  if (pattern !== "" && schema.format === undefined && pattern.length <= patternCharsMax) notes.push(pattern);
  if (schema.default !== undefined) notes.push(`${JSON.stringify(schema.default)} by default`);
  const words = toStringOrEmpty(schema.description);
  return words === "" ? notes : [words, ...notes];
}
