import type { z } from "zod";
import { isRecord } from "#core/kernel/collections/is-record.ts";
import { listUnknownFields } from "#core/kernel/operations/unknown-fields.ts";

/** Terraform's `jsonencode` writes null for each attribute that isn't set. It stays where null is a value of the field. */
export function omitRefusedNulls(schema: z.ZodType, value: unknown): unknown {
  const refusedPaths = new Set([
    ...(schema.safeParse(value).error?.issues ?? []).map(({ path }) => path.join(".")),
    ...listUnknownFields(schema, value),
  ]);
  function omitBelow(inner: unknown, at: readonly string[]): unknown {
    if (Array.isArray(inner)) return inner.map((item, index) => omitBelow(item, [...at, String(index)]));
    if (!isRecord(inner)) return inner;
    return Object.fromEntries(
      Object.entries(inner)
        .filter(([name, field]) => field !== null || !refusedPaths.has([...at, name].join(".")))
        .map(([name, field]) => [name, omitBelow(field, [...at, name])]),
    );
  }
  return omitBelow(value, []);
}
