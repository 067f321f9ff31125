/**
 * The differences between the databases, for SQL that is written once. Values are written as `?`. Every function gets
 * and returns SQL.
 */
export type SqlDialect = {
  /** For larger differences. */
  database: "sqlite" | "postgresql";
  /** A JSON array of one row's values. */
  jsonArray: (...values: string[]) => string;
  /** A JSON object of one row's values, by name. */
  jsonObject: (fields: Record<string, string>) => string;
  /** A JSON array of one value from each row. */
  jsonList: (value: string) => string;
  /** A stored JSON text, or JSON from a subquery, for use in other JSON. */
  json: (text: string) => string;
  /** JSON as the text that a query returns. */
  jsonText: (json: string) => string;
  /** A condition as `true` or `false` in JSON. */
  jsonFlag: (condition: string) => string;
  /** A time in JSON, with its time zone. */
  jsonTime: (time: string) => string;
  /** Selects the texts of a JSON array: `IN (${texts("?")})`. */
  texts: (array: string) => string;
  /** Selects the whole numbers of a JSON array. */
  integers: (array: string) => string;
  /** The elements of a JSON array as a table `name` with the column `value`, for `"name"."value" ->> 'field'`. */
  elements: (array: string, name: string) => string;
  /** Converts a text from JSON to a time, to compare it with a column. */
  toTime: (text: string) => string;
  /** The milliseconds from one time to another. */
  msBetween: (from: string, until: string) => string;
  /** Reads a table by this index alone. */
  indexedBy: (index: string) => string;
  /** Joins texts with a separator that users can't type. Indexes can contain this expression, so it must not change. */
  joined: (...texts: { column: string; isNullable: boolean }[]) => string;
  /** A column whose index isn't to be used here. */
  unindexed: (column: string) => string;
  /** Whether two names are equal or both null, in a form that a join can use without trying every pair. */
  sameName: (first: string, other: string) => string;
  /** Compares texts with a pattern. Latin letters match in both cases. */
  like: string;
  /** The larger of two values. */
  larger: (first: string, other: string) => string;
};

/** The fields for `jsonObject`, the same for both databases. */
export const formatJsonObjectArguments = (fields: Record<string, string>): string =>
  Object.entries(fields)
    .map(([name, value]) => `'${name}', ${value}`)
    .join(", ");
