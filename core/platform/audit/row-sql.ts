import { hashedNull, type SqlDialect } from "#core/engine/db/index.ts";
import { canonicalVersion, hashedColumns } from "./canonical.ts";

const columns = hashedColumns.map((column) => `"${column}"`);
const [entryColumn, ...textColumns] = columns;

/** SQL that returns the canonical form of a row. Both databases return the same bytes. */
function canonicalSql({ database, jsonArray }: SqlDialect): string {
  if (database === "sqlite") return jsonArray(`'${canonicalVersion}'`, ...columns);
  // PostgreSQL's json_build_array adds spaces between the values. Its arrays don't, but all their values have the same type.
  const texts = `substr(to_json(ARRAY[${textColumns.join(", ")}])::text, 2)`;
  return `'["${canonicalVersion}",' || ${entryColumn} || ',' || replace(${texts}, '${hashedNull}', '\\u0000')`;
}

/** SQL that converts a row to a line: hash, seal, canonical form. The JSON contains no line breaks. */
export const chainLineSql = (dialect: SqlDialect): string => `"hash" || "seal" || ${canonicalSql(dialect)}`;

/** SQL that returns a row as a StoredRow, for use in other JSON. */
export function storedRowJson(dialect: SqlDialect): string {
  const canonical = canonicalSql(dialect);
  // SQLite knows that it is JSON. Parsing it again would take as long as creating it.
  return dialect.jsonArray(
    dialect.database === "sqlite" ? canonical : dialect.json(canonical),
    `"hash"`,
    `"seal"`,
  );
}

/** SQL that returns a row as the text of a StoredRow. */
export const storedRowSql = (dialect: SqlDialect): string => dialect.jsonText(storedRowJson(dialect));
