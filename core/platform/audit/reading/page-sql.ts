import type { SqlDialect } from "#core/engine/db/index.ts";
import { countMax } from "../contract.ts";
import {
  type AuditCondition,
  type AuditCursor,
  type AuditPageDirection,
  type AuditQueryFilter,
  type AuditSql,
  auditSql,
  buildBeyondCursorSql,
  buildTimeConditions,
  buildUnindexedCondition,
  buildUpToCursorSql,
  joinConditionsWithAnd,
  joinSql,
  toUnindexedConditions,
} from "./filter-sql.ts";
import { buildStoredRowSql } from "./row-sql.ts";

/** `driver`: the condition whose index is read. `residual`: the conditions checked for each of its rows. */
export type AuditQueryPlan = { driver: AuditCondition | null; residual: AuditCondition[]; time: AuditSql[] };

const newestFirst = `ORDER BY "at" DESC, "entry" DESC`;
const orders = { older: newestFirst, newer: `ORDER BY "at", "entry"` };

/** The number of matches per condition, up to a limit. Each count uses only the index. */
export function buildMatchCountsSql(
  { jsonText, jsonArray }: SqlDialect,
  conditions: readonly AuditCondition[],
  filter: AuditQueryFilter,
): AuditSql {
  const buildCountQueries = ({ column, values }: AuditCondition) =>
    values.map((value) => {
      const where = joinConditionsWithAnd([
        auditSql(`"${column}" = ?`, [value]),
        ...buildTimeConditions(filter),
      ]);
      return auditSql(
        `(SELECT count(*) FROM (SELECT 1 FROM "AuditEntry" WHERE ${where.text} LIMIT ${countMax + 1}) AS "some")`,
        where.params,
      );
    });
  const sums = conditions.map((condition) => joinSql(buildCountQueries(condition), " + "));
  return auditSql(
    `SELECT ${jsonText(jsonArray(...sums.map(({ text }) => text || "0")))} AS "json"`,
    joinSql(sums).params,
  );
}

/** @param sizes the result of `buildMatchCountsSql`. The rarest condition becomes the driver. */
export function toAuditQueryPlan(
  conditions: readonly AuditCondition[],
  sizes: readonly number[],
  filter: AuditQueryFilter,
): AuditQueryPlan {
  const sorted = conditions
    .map((condition, index) => ({ condition, size: sizes[index] ?? 0 }))
    .sort((first, other) => first.size - other.size)
    .map(({ condition }) => condition);
  return {
    driver: sorted[0] ?? null,
    residual: [...sorted.slice(1), ...toUnindexedConditions(filter)],
    time: buildTimeConditions(filter),
  };
}

/** One query per value of the driver. Each is sorted, but the combination has to be sorted again. */
export function buildWhereClauses(
  dialect: SqlDialect,
  plan: AuditQueryPlan,
  extra: readonly AuditSql[],
): AuditSql[] {
  const { driver } = plan;
  const otherConditions = [
    ...plan.time,
    ...extra,
    ...plan.residual.map((condition) => buildUnindexedCondition(dialect, condition)),
  ];
  if (driver === null) return [joinConditionsWithAnd(otherConditions)];
  return driver.values.map((value) =>
    joinConditionsWithAnd([auditSql(`"${driver.column}" = ?`, [value]), ...otherConditions]),
  );
}

/** The number of rows checked per statement. It takes about 10 ms, during which the process does nothing else. */
const batchRows = 4_000;

/** The cursor at the end of the driver's next group of rows; no row if there are fewer. */
export function buildBatchEndCursorSql(
  dialect: SqlDialect,
  plan: AuditQueryPlan,
  cursor: AuditCursor | null,
  direction: AuditPageDirection,
): AuditSql {
  const order = orders[direction];
  const parts = buildWhereClauses(
    dialect,
    { ...plan, residual: [] },
    buildBeyondCursorSql(cursor, direction),
  ).map((where) => buildFirstRowsSql(`"at", "entry"`, where, order, batchRows));
  if (parts.length === 0) return auditSql(`SELECT 'null' AS "json"`);
  const union = joinSql(parts);
  return auditSql(
    `SELECT ${dialect.jsonText(dialect.jsonObject({ at: `"at"`, entry: `"entry"` }))} AS "json"
      FROM (${union.text}) AS "walks" ${order} LIMIT 1 OFFSET ${batchRows - 1}`,
    union.params,
  );
}

/** The first rows of one query. The outer SELECT is needed to combine order and limit with UNION. */
const buildFirstRowsSql = (columns: string, where: AuditSql, order: string, limit: number): AuditSql =>
  auditSql(
    `SELECT ${columns} FROM (SELECT ${columns} FROM "AuditEntry" WHERE ${where.text} ${order} LIMIT ${limit}) AS "walk"`,
    where.params,
  );

/** The rows between two cursors in the direction's order, without the first cursor's row. */
export function buildEntryPageSql(
  dialect: SqlDialect,
  plan: AuditQueryPlan,
  { from, through }: { from: AuditCursor | null; through: AuditCursor | null },
  direction: AuditPageDirection,
  limit: number,
): AuditSql {
  const order = orders[direction];
  const extra = [...buildBeyondCursorSql(from, direction), ...buildUpToCursorSql(through, direction)];
  const hits = buildWhereClauses(dialect, plan, extra).map((where) =>
    buildFirstRowsSql(`"at", "entry"`, where, order, limit),
  );
  if (hits.length === 0) return auditSql(`SELECT '' AS "json" WHERE false`);
  const union = joinSql(hits);
  return auditSql(
    // Every match has its row. With any other join, SQLite might read the whole log.
    `SELECT ${buildStoredRowSql(dialect)} AS "json" FROM
      (SELECT "entry" AS "hit" FROM (${union.text}) AS "walks" ${order} LIMIT ${limit}) AS "hits"
      LEFT JOIN "AuditEntry" ON "entry" = "hit" ${order}`,
    union.params,
  );
}

/**
 * Counts the plan's matches, newest first, up to `countMax`. Conditions without an index are only checked for a limited
 * number of rows. Returns [found, checked].
 */
export function buildMatchTotalSql(
  dialect: SqlDialect,
  plan: AuditQueryPlan,
  newerThan: AuditCursor | null,
): AuditSql {
  const checked = joinConditionsWithAnd(
    plan.residual.map((condition) => buildUnindexedCondition(dialect, condition)),
  );
  // Which rows are looked at only matters where some don't count. PostgreSQL might sort for it.
  const order = plan.residual.length === 0 ? "" : newestFirst;
  const driverOnlyPlan = { ...plan, residual: [] };
  const sources = buildWhereClauses(dialect, driverOnlyPlan, buildBeyondCursorSql(newerThan, "newer")).map(
    (where) =>
      auditSql(
        `SELECT "good" FROM (SELECT ${checked.text} AS "good" FROM "AuditEntry" WHERE ${where.text} ${order} LIMIT ${countMax + 1}) AS "walk"`,
        [...checked.params, ...where.params],
      ),
  );
  if (sources.length === 0) return auditSql(`SELECT '[0,0]' AS "json"`);
  const union = joinSql(sources);
  return auditSql(
    `SELECT ${dialect.jsonText(dialect.jsonArray(`count(*) FILTER (WHERE "good")`, "count(*)"))} AS "json" FROM
      (SELECT "good" FROM (${union.text}) AS "walks" LIMIT ${countMax + 1}) AS "some"`,
    union.params,
  );
}

/** Entry numbers, both ends included. */
export type AuditEntryRange = { low: number; high: number };

/** The number of entries also checked at each end of the time range, in case the clock was set back there. */
const marginEntries = 1_000;

/** The range of entries in the filter's time, as an array; null if there are none. */
export function buildEntryRangeSql(
  { jsonText, jsonArray }: SqlDialect,
  { from, to }: AuditQueryFilter,
): AuditSql {
  const buildBoundSql = (aggregate: "min" | "max", where: AuditSql | undefined, order: string) =>
    where === undefined
      ? auditSql(`(SELECT ${aggregate}("entry") FROM "AuditEntry")`)
      : auditSql(
          `(SELECT ${aggregate}("entry") FROM (SELECT "entry" FROM "AuditEntry" WHERE ${where.text} ${order} LIMIT ${marginEntries}) AS "end")`,
          where.params,
        );
  const low = buildBoundSql("min", buildTimeConditions({ from })[0], orders.newer);
  const high = buildBoundSql("max", buildTimeConditions({ to })[0], orders.older);
  return auditSql(`SELECT ${jsonText(jsonArray(low.text, high.text))} AS "json"`, [
    ...low.params,
    ...high.params,
  ]);
}

/** Applies the other conditions to these entries, sorted by entry. */
export function buildFilterEntriesSql(
  dialect: SqlDialect,
  plan: AuditQueryPlan,
  entries: readonly number[],
  direction: AuditPageDirection,
): AuditSql {
  const checks = plan.driver === null ? plan.residual : [plan.driver, ...plan.residual];
  const where = joinConditionsWithAnd([
    ...plan.time,
    ...checks.map((condition) => buildUnindexedCondition(dialect, condition)),
  ]);
  return auditSql(
    `SELECT ${dialect.jsonText(dialect.jsonList(`"entry"`))} AS "json" FROM (SELECT "entry" FROM "AuditEntry"
      WHERE "entry" IN (${dialect.integers("?")}) AND ${where.text.replaceAll('"at"', dialect.unindexed('"at"'))}
      ORDER BY "entry" ${direction === "older" ? "DESC" : "ASC"}) AS "left"`,
    [JSON.stringify(entries), ...where.params],
  );
}

export const buildRowsByEntrySql = (dialect: SqlDialect, entries: readonly number[]): AuditSql =>
  auditSql(
    `SELECT ${buildStoredRowSql(dialect)} AS "json" FROM "AuditEntry" WHERE "entry" IN (${dialect.integers("?")})
      ORDER BY "entry" DESC`,
    [JSON.stringify(entries)],
  );
