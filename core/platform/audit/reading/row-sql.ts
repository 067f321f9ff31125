import { hashedNull, type SqlDialect } from "#core/engine/db/index.ts";
import { type AuditColumn, canonicalVersion, hashedColumns } from "../chain/canonical.ts";

const columns = hashedColumns.map((column) => `"${column}"`);
const [entryColumn, ...textColumns] = columns;

/** SQL that returns the canonical form of a row. Both databases return the same bytes. */
function buildCanonicalSql({ database, jsonArray }: SqlDialect): string {
  if (database === "sqlite") return jsonArray(`'${canonicalVersion}'`, ...columns);
  // PostgreSQL's json_build_array adds spaces between the values. Its arrays don't, but all their values have the same type.
  const texts = `substr(to_json(ARRAY[${textColumns.join(", ")}])::text, 2)`;
  return `'["${canonicalVersion}",' || ${entryColumn} || ',' || replace(${texts}, '${hashedNull}', '\\u0000')`;
}

/** SQL that converts a row to a line: hash, seal, canonical form. The JSON contains no line breaks. */
export const buildChainLineSql = (dialect: SqlDialect): string =>
  `"hash" || "seal" || ${buildCanonicalSql(dialect)}`;

/** SQL that returns a row as a StoredRow, for use in other JSON. */
export function buildStoredRowJsonSql(dialect: SqlDialect): string {
  const canonical = buildCanonicalSql(dialect);
  // SQLite knows that it is JSON. Parsing it again would take as long as creating it.
  return dialect.jsonArray(
    dialect.database === "sqlite" ? canonical : dialect.json(canonical),
    `"hash"`,
    `"seal"`,
  );
}

/** SQL that returns a row as the text of a StoredRow. */
export const buildStoredRowSql = (dialect: SqlDialect): string =>
  dialect.jsonText(buildStoredRowJsonSql(dialect));

/** SQL for a column of the intent that belongs to the entry `"row"`. With FILTER, only the correlation ID can choose the index. */
export const buildIntentColumnSql = (column: AuditColumn): string =>
  `(SELECT max("intent"."${column}") FILTER (WHERE "intent"."outcome" = 'intent') FROM "AuditEntry" AS "intent"
    WHERE "intent"."correlationId" = "row"."correlationId")`;

/** Many older outcomes lack the cluster and the datacenter that their intents have. */
export const buildOwnOrIntentSql = (column: "clusterId" | "datacenter"): string =>
  `coalesce("row"."${column}", ${buildIntentColumnSql(column)})`;

/** An INSERT with one parameter for each column. */
export const buildInsertSql = (table: string, names: readonly string[]): string =>
  `INSERT INTO "${table}" ("${names.join('", "')}") VALUES (${names.map(() => "?").join(", ")})`;
