import { formatJsonObjectArguments, type SqlDialect } from "../sql-dialect.ts";

/** PostgreSQL stores times without a time zone. They are in UTC. */
export const postgresqlDialect: SqlDialect = {
  database: "postgresql",
  jsonArray: (...values) => `json_build_array(${values.join(", ")})`,
  jsonObject: (fields) => `json_build_object(${formatJsonObjectArguments(fields)})`,
  jsonList: (value) => `coalesce(json_agg(${value}), '[]'::json)`,
  json: (text) => `(${text})::json`,
  jsonText: (json) => `(${json})::text`,
  jsonFlag: (condition) => `coalesce(${condition}, false)`,
  jsonTime: (time) => `(${time}) AT TIME ZONE 'UTC'`,
  texts: (array) => `SELECT jsonb_array_elements_text(${array}::jsonb) AS "value"`,
  integers: (array) => `SELECT jsonb_array_elements_text(${array}::jsonb)::bigint`,
  elements: (array, name) => `jsonb_array_elements(${array}::jsonb) AS "${name}"("value")`,
  toTime: (text) => `(${text})::timestamp`,
  msBetween: (from, until) => `(extract(epoch FROM ${until} - ${from}) * 1000)`,
  // PostgreSQL's planner chooses indexes by statistics and accepts no hints.
  indexedBy: () => "",
  joined: (...texts) => texts.map(({ column }) => `coalesce("${column}", '')`).join(" || chr(31) || "),
  unindexed: (column) => column,
  sameName: (first, other) => `coalesce(${first}, '') = coalesce(${other}, '')`,
  like: "ILIKE",
  larger: (first, other) => `greatest(${first}, ${other})`,
};
