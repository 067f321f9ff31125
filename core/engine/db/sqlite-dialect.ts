import { formatJsonObjectArguments, type SqlDialect } from "./sql-dialect.ts";

/** SQLite keeps JSON and times as text. Flags are numbers. */
export const sqliteDialect: SqlDialect = {
  database: "sqlite",
  jsonArray: (...values) => `json_array(${values.join(", ")})`,
  jsonObject: (fields) => `json_object(${formatJsonObjectArguments(fields)})`,
  jsonList: (value) => `json_group_array(${value})`,
  json: (text) => `json(${text})`,
  jsonText: (json) => json,
  jsonFlag: (condition) => `json(CASE WHEN ${condition} THEN 'true' ELSE 'false' END)`,
  jsonTime: (time) => time,
  texts: (array) => `SELECT "value" FROM json_each(${array})`,
  integers: (array) => `SELECT "value" FROM json_each(${array})`,
  elements: (array, name) => `json_each(${array}) AS "${name}"`,
  toTime: (text) => text,
  msBetween: (from, until) => `round((julianday(${until}) - julianday(${from})) * 86400000)`,
  indexedBy: (index) => `INDEXED BY "${index}"`,
  joined: (...texts) =>
    texts
      .map(({ column, isNullable }) => (isNullable ? `ifnull("${column}", '')` : `"${column}"`))
      .join(" || char(31) || "),
  unindexed: (column) => `+${column}`,
  sameName: (first, other) => `${first} IS ${other}`,
  like: "LIKE",
  larger: (first, other) => `max(${first}, ${other})`,
};
