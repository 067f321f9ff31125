import type { SqlDialect } from "#core/engine/db/index.ts";
import { type AuditSql, auditSql, entryParameterSql } from "./filter-sql.ts";
import { buildStoredRowSql } from "./row-sql.ts";

/** The distinct values of an indexed column. Jumps from value to value in the index instead of reading all of it. */
export const buildDistinctValuesSql = (
  { jsonText, jsonList }: SqlDialect,
  column: "actorName" | "action",
  limit: number,
): AuditSql =>
  auditSql(`WITH RECURSIVE "jump"("value") AS (
      SELECT min("${column}") FROM "AuditEntry"
      UNION ALL
      SELECT (SELECT min("${column}") FROM "AuditEntry" WHERE "${column}" > "jump"."value") FROM "jump"
        WHERE "jump"."value" IS NOT NULL
    ) SELECT ${jsonText(jsonList(`"value"`))} AS "json"
      FROM (SELECT "value" FROM "jump" WHERE "value" IS NOT NULL LIMIT ${limit}) AS "values"`);

/** The number of entries, calculated from the first and last one; an array of one number. */
export const buildLogSizeSql = ({ jsonText, jsonArray }: SqlDialect): AuditSql =>
  auditSql(
    `SELECT ${jsonText(
      jsonArray(`coalesce((SELECT "entry" FROM "AuditHead" WHERE "id" = 1), 0)
      - coalesce((SELECT max("lastEntry") FROM "AuditSegment" WHERE "archivedAt" IS NOT NULL), 0)`),
    )} AS "json"`,
  );

export const buildSingleEntrySql = (dialect: SqlDialect, entry: number): AuditSql =>
  auditSql(
    `SELECT ${buildStoredRowSql(dialect)} AS "json" FROM "AuditEntry" WHERE "entry" = ${entryParameterSql}`,
    [entry],
  );

export const buildCorrelatedEntriesSql = (
  dialect: SqlDialect,
  correlationId: string,
  limit: number,
): AuditSql =>
  auditSql(
    `SELECT ${buildStoredRowSql(dialect)} AS "json" FROM "AuditEntry" WHERE "correlationId" = ? ORDER BY "entry" LIMIT ${limit}`,
    [correlationId],
  );

/** The outcomes of actions that have an intent entry: correlation ID, action, entry. */
export const buildOutcomeEntriesSql = (
  dialect: SqlDialect,
  intents: readonly { correlationId: string }[],
): AuditSql =>
  auditSql(
    `SELECT ${dialect.jsonText(dialect.jsonList(dialect.jsonArray(`"correlationId"`, `"action"`, `"entry"`)))} AS "json"
      FROM "AuditEntry" WHERE "correlationId" IN (${dialect.texts("?")}) AND ${dialect.unindexed(`"outcome"`)} <> 'intent'`,
    [JSON.stringify(intents.map(({ correlationId }) => correlationId))],
  );

const buildHasOutcomeSql = (row: string) => `EXISTS (SELECT 1 FROM "AuditEntry" AS "end"
  WHERE "end"."correlationId" = ${row}."correlationId" AND "end"."outcome" <> 'intent')`;

/** The events of a snapshot, newest first; an intent entry only if it has no outcome yet. */
export function buildActivitySql(dialect: SqlDialect, snapshotId: string, limit: number): AuditSql {
  const order = `ORDER BY "at" DESC, "entry" DESC LIMIT ${limit}`;
  const buildHitsSql = (column: "targetId" | "snapshotId") =>
    `SELECT "at", "entry" FROM (SELECT "at", "entry" FROM "AuditEntry" WHERE "${column}" = ?
      AND NOT (${dialect.unindexed(`"outcome"`)} = 'intent' AND ${buildHasOutcomeSql(`"AuditEntry"`)}) ${order}) AS "by"`;
  return auditSql(
    `SELECT ${buildStoredRowSql(dialect)} AS "json" FROM
      (SELECT "entry" AS "hit" FROM (${buildHitsSql("targetId")} UNION ${buildHitsSql("snapshotId")}) AS "both" ${order}) AS "hits"
      LEFT JOIN "AuditEntry" ON "entry" = "hit" ORDER BY "at" DESC, "entry" DESC`,
    [snapshotId, snapshotId],
  );
}

/** Intents from an entry on that no outcome followed, oldest first. */
export const buildOpenIntentsSql = (dialect: SqlDialect, fromEntry: number): AuditSql =>
  auditSql(
    `SELECT ${buildStoredRowSql(dialect)} AS "json" FROM "AuditEntry" WHERE "outcome" = 'intent' AND "entry" >= ?
      AND NOT ${buildHasOutcomeSql(`"AuditEntry"`)} ORDER BY "entry"`,
    [fromEntry],
  );
