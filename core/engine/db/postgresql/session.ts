import type { QueryResultRow } from "pg";
import { createPostgresqlError, noSchemaCode, pooledSchemaCode, quoteIdentifier } from "./faults.ts";

type Facts = { pid: number; path: string[]; tablesIn: string | null; isReadOnly: boolean };

/** PgBouncer keeps these four for each client, also if it gives every transaction another session. */
const readFacts = `
SELECT pg_backend_pid() AS "pid", array_remove(current_schemas(false), 'pg_catalog')::text[] AS "path",
  (SELECT "nspname" FROM pg_class JOIN pg_namespace ON pg_namespace."oid" = "relnamespace"
    WHERE pg_class."oid" = to_regclass('"AuditHead"')) AS "tablesIn",
  current_setting('transaction_read_only') = 'on' AS "isReadOnly",
  set_config('DateStyle', 'ISO, MDY', false), set_config('TimeZone', 'UTC', false),
  set_config('client_encoding', 'UTF8', false), set_config('standard_conforming_strings', 'on', false)`;

const findTables = `SELECT FROM pg_tables WHERE "schemaname" = $1 AND "tablename" = 'AuditHead'`;

/** A pooler would pass these on to other clients. */
const setOwn = `
SELECT set_config('default_transaction_isolation', 'read committed', false),
  set_config('extra_float_digits', '1', false), set_config('statement_timeout', $1, false),
  set_config('search_path', coalesce($2, current_setting('search_path')), false)`;

/**
 * Sets what the code relies on, whatever the defaults of the server, the database and the user are.
 *
 * @param options.schema of the URL. Without it, Snapkeep's tables stay where they are, or go into the user's first schema.
 * @param options.keepsTables whether existing tables count before a schema of the URL that has none
 * @param options.pid the process that the server named at the start. A pooler invents one.
 */
export async function prepareSession(
  query: <Row extends QueryResultRow>(text: string, values?: unknown[]) => Promise<{ rows: Row[] }>,
  options: { schema: string | undefined; keepsTables: boolean; pid: number | null; limitMs: number },
): Promise<{ schema: string; isReadOnly: boolean }> {
  const [facts] = (await query<Facts>(readFacts)).rows;
  let requestedSchema = options.schema;
  if (requestedSchema !== undefined && options.keepsTables && facts?.tablesIn === "public")
    requestedSchema =
      (await query(findTables, [requestedSchema])).rows.length > 0 ? requestedSchema : undefined;
  const schema = requestedSchema ?? facts?.tablesIn ?? facts?.path[0];
  if (facts === undefined || schema === undefined) throw createPostgresqlError(noSchemaCode);
  const { pid, path, isReadOnly } = facts;
  // Other schemas can have tables of the same names.
  const isAlone = path.length === 1 && path[0] === schema;
  if (pid === options.pid)
    await query(setOwn, [String(options.limitMs), isAlone ? null : quoteIdentifier(schema)]);
  else if (requestedSchema !== undefined && path[0] !== schema) throw createPostgresqlError(pooledSchemaCode);
  return { schema, isReadOnly };
}
