import { toCanonicalField } from "#core/engine/archive/compare/index.ts";
import { toEntryItemName } from "#core/engine/archive/index.ts";
import { getPlainList, isPlainFields, type PlainFields, type PlainJsonValue } from "./kind.ts";

/** The names of the fields that differ between two records, by the rules of every comparison of snapshots. */
export function findDifferingFields(a: PlainFields, b: PlainFields): string[] {
  const [left, right] = toComparable(a, b);
  const toCanonicalValue = (name: string, record: PlainFields): string =>
    toCanonicalField(record[name] ?? null, { path: ["Entry", name], naming: "fields" }, null);
  return Object.keys({ ...left, ...right })
    .filter((name) => toCanonicalValue(name, left) !== toCanonicalValue(name, right))
    .sort();
}

/** Both records in one form, whether they are from a snapshot or from Consul's API. */
export function toComparable(a: PlainFields, b: PlainFields): [PlainFields, PlainFields] {
  const left = withSortedItems(a);
  const right = withSortedItems(b);
  const convert = (record: PlainFields, compared: PlainFields): PlainFields =>
    Object.fromEntries(
      Object.entries(record).map(([name, value]) => [name, toStoredForm(name, value, compared[name])]),
    );
  return [convert(left, right), convert(right, left)];
}

/** The order of sources, services and listeners only shows which one was written first. */
function withSortedItems(body: PlainFields): PlainFields {
  const toItemKey = (item: PlainFields) => `${item.Port} ${toEntryItemName(body, item)}`;
  const sorted = { ...body };
  for (const list of ["Sources", "Services", "Listeners"].filter((name) => Array.isArray(body[name])))
    sorted[list] = getPlainList(body, list)
      .map(withSortedItems)
      .sort((a, b) => (toItemKey(a) < toItemKey(b) ? -1 : 1));
  return sorted;
}

/** Snapshots have these zeros and the API doesn't, in a block where all other zeros count. */
const zerosOfHealthChecks = { Interval: 0, MaxFailures: 0 };
/** Consul stores what users write there as it is. */
const opaqueFields = new Set(["Config", "Arguments"]);

/**
 * A value as a snapshot has it, where Consul's API writes it in another way.
 * @param compared the other record's value, which shows whether a text is a duration.
 */
function toStoredForm(
  name: string,
  value: PlainJsonValue,
  compared: PlainJsonValue | undefined,
): PlainJsonValue {
  if (opaqueFields.has(name)) return value;
  if (typeof value === "string" && typeof compared === "number") return toNanoseconds(value) ?? value;
  // The weight of a split has 32 bits.
  if (typeof value === "number" && name === "Weight" && !Number.isInteger(value)) return Math.fround(value);
  if (Array.isArray(value))
    return value.map((element, at) =>
      toStoredForm("", element, Array.isArray(compared) ? compared[at] : undefined),
    );
  if (!isPlainFields(value)) return value;
  const fields = Object.entries(name === "PassiveHealthCheck" ? { ...zerosOfHealthChecks, ...value } : value);
  // The API leaves out unset fields. A structure that has only those still exists.
  if (fields.length === 0) return { Unset: null };
  return Object.fromEntries(
    fields.map(([field, inner]) => [
      field,
      toStoredForm(field, inner, isPlainFields(compared) ? compared[field] : undefined),
    ]),
  );
}

const unitsNs: Record<string, number> = { ns: 1, us: 1e3, µs: 1e3, ms: 1e6, s: 1e9, m: 60e9, h: 3600e9 };

/** Returns null if the text isn't a Go duration. */
function toNanoseconds(text: string): number | null {
  if (!/^(\d+(\.\d+)?(ns|us|µs|ms|s|m|h))+$/.test(text)) return null;
  let sum = 0;
  for (const [, digits = "0", unit = "s"] of text.matchAll(/(\d+(?:\.\d+)?)(ns|us|µs|ms|s|m|h)/g))
    sum += Number(digits) * (unitsNs[unit] ?? 0);
  return Math.round(sum);
}
