import type { z } from "zod";

/** The fields of a view as a row has them: a text can be a date, and a number can be a BigInt. */
type Stored<View> = {
  [Name in keyof View]:
    | View[Name]
    | (string extends View[Name] ? Date : never)
    | (number extends View[Name] ? bigint : never);
};

/** The store has to leave out encrypted columns, so that no change of a schema can publish one. */
type WithoutEncryptedColumns = { [column: `sealed${string}`]: never };

/**
 * Takes the fields of a schema from a row, with dates as ISO 8601 and BigInts as numbers. The compiler reports the
 * fields that the row lacks or has in another form. Add those to the row: `toJson(schema, { ...row, state })`.
 */
export function toJson<Schema extends z.ZodObject>(
  schema: Schema,
  row: Stored<z.output<Schema>> & WithoutEncryptedColumns,
): z.output<Schema> {
  const columns: Record<string, unknown> = row;
  const fields = Object.keys(schema.shape).map((name) => [name, toJsonValue(columns[name])]);
  return Object.fromEntries(fields) as z.output<Schema>;
}

function toJsonValue(value: unknown): unknown {
  if (value instanceof Date) return value.toISOString();
  return typeof value === "bigint" ? Number(value) : value;
}
