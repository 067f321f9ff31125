import type { QueryResultRow } from "pg";

export type PostgresqlContents = {
  /** `partial`: a dump is being restored, or its restore was interrupted. */
  state: "empty" | "partial" | "whole";
  /** Whether `pg_restore` is connected to the database, possibly for another program. */
  isRestoring: boolean;
};

/** A dump has the tables first, then rows, indexes and triggers, and foreign keys last. Migrations are one transaction. */
const readState = `
SELECT CASE WHEN to_regclass('"AuditHead"') IS NULL AND to_regclass('"AuditEntry"') IS NULL THEN 'empty'
    WHEN EXISTS (SELECT FROM pg_constraint WHERE "contype" = 'f' AND "conrelid" = to_regclass('"AuditSearch"')) THEN 'whole'
    ELSE 'partial' END AS "state",
  EXISTS (SELECT FROM pg_stat_activity WHERE "datname" = current_database() AND "application_name" = 'pg_restore')
    AS "isRestoring"`;

/** Whether a database has Snapkeep's tables. It writes and locks nothing. */
export async function readPostgresqlDataState(
  query: <Row extends QueryResultRow>(text: string) => Promise<Row[]>,
): Promise<PostgresqlContents> {
  const [contents = { state: "partial", isRestoring: false }] = await query<PostgresqlContents>(readState);
  return contents;
}
