import type { SqlDialect } from "#core/engine/db/index.ts";
import { countMax } from "./contract.ts";
import {
  buildBeyondCursorSql,
  buildTimeConditions,
  buildUnindexedCondition,
  buildUpToCursorSql,
  type Condition,
  type Cursor,
  type Direction,
  type Filter,
  joinConditionsWithAnd,
  type Sql,
  sql,
  toUnindexed,
} from "./filter-sql.ts";
import { buildStoredRowSql } from "./row-sql.ts";

/** `driver`: the condition whose index is read. `residual`: the conditions checked for each of its rows. */
export type Plan = { driver: Condition | null; residual: Condition[]; time: Sql[] };

const newestFirst = `ORDER BY "at" DESC, "entry" DESC`;
const orders = { older: newestFirst, newer: `ORDER BY "at", "entry"` };

/** The number of matches per condition, up to a limit. Each count uses only the index. */
export function buildMatchCountsSql(
  { jsonText, jsonArray }: SqlDialect,
  conditions: readonly Condition[],
  filter: Filter,
): Sql {
  const buildCountQueries = ({ column, values }: Condition) =>
    values.map((value) => {
      const where = joinConditionsWithAnd([sql(`"${column}" = ?`, [value]), ...buildTimeConditions(filter)]);
      return sql(
        `(SELECT count(*) FROM (SELECT 1 FROM "AuditEntry" WHERE ${where.text} LIMIT ${countMax + 1}) AS "some")`,
        where.params,
      );
    });
  const sizes = conditions.map(buildCountQueries);
  const sums = sizes.map((parts) => parts.map((part) => part.text).join(" + ") || "0");
  return sql(
    `SELECT ${jsonText(jsonArray(...sums))} AS "json"`,
    sizes.flat().flatMap((part) => part.params),
  );
}

/** @param sizes the result of `buildMatchCountsSql`. The rarest condition becomes the driver. */
export function toPlan(conditions: readonly Condition[], sizes: readonly number[], filter: Filter): Plan {
  const sorted = conditions
    .map((condition, index) => ({ condition, size: sizes[index] ?? 0 }))
    .sort((first, other) => first.size - other.size)
    .map(({ condition }) => condition);
  return {
    driver: sorted[0] ?? null,
    residual: [...sorted.slice(1), ...toUnindexed(filter)],
    time: buildTimeConditions(filter),
  };
}

/** One query per value of the driver. Each is sorted, but the combination has to be sorted again. */
export function buildWhereClauses(dialect: SqlDialect, plan: Plan, extra: readonly Sql[]): Sql[] {
  const { driver } = plan;
  const otherConditions = [
    ...plan.time,
    ...extra,
    ...plan.residual.map((condition) => buildUnindexedCondition(dialect, condition)),
  ];
  if (driver === null) return [joinConditionsWithAnd(otherConditions)];
  return driver.values.map((value) =>
    joinConditionsWithAnd([sql(`"${driver.column}" = ?`, [value]), ...otherConditions]),
  );
}

/** The number of rows checked per statement. It takes about 10 ms, during which the process does nothing else. */
const batchRows = 4_000;

/** The cursor at the end of the driver's next group of rows; no row if there are fewer. */
export function buildBatchEndCursorSql(
  dialect: SqlDialect,
  plan: Plan,
  cursor: Cursor | null,
  direction: Direction,
): Sql {
  const order = orders[direction];
  const parts = buildWhereClauses(
    dialect,
    { ...plan, residual: [] },
    buildBeyondCursorSql(cursor, direction),
  ).map((where) => buildFirstRowsSql(`"at", "entry"`, where, order, batchRows));
  if (parts.length === 0) return sql(`SELECT 'null' AS "json"`);
  return sql(
    `SELECT ${dialect.jsonText(dialect.jsonObject({ at: `"at"`, entry: `"entry"` }))} AS "json"
      FROM (${parts.map((part) => part.text).join(" UNION ALL ")}) AS "walks" ${order} LIMIT 1 OFFSET ${batchRows - 1}`,
    parts.flatMap((part) => part.params),
  );
}

/** The first rows of one query. The outer SELECT is needed to combine order and limit with UNION. */
const buildFirstRowsSql = (columns: string, where: Sql, order: string, limit: number): Sql =>
  sql(
    `SELECT ${columns} FROM (SELECT ${columns} FROM "AuditEntry" WHERE ${where.text} ${order} LIMIT ${limit}) AS "walk"`,
    where.params,
  );

/** The rows between two cursors in the direction's order, without the first cursor's row. */
export function buildEntryPageSql(
  dialect: SqlDialect,
  plan: Plan,
  { from, through }: { from: Cursor | null; through: Cursor | null },
  direction: Direction,
  limit: number,
): Sql {
  const order = orders[direction];
  const extra = [...buildBeyondCursorSql(from, direction), ...buildUpToCursorSql(through, direction)];
  const hits = buildWhereClauses(dialect, plan, extra).map((where) =>
    buildFirstRowsSql(`"at", "entry"`, where, order, limit),
  );
  if (hits.length === 0) return sql(`SELECT '' AS "json" WHERE false`);
  const union = hits.map((hit) => hit.text).join(" UNION ALL ");
  return sql(
    // Every match has its row. With any other join, SQLite might read the whole log.
    `SELECT ${buildStoredRowSql(dialect)} AS "json" FROM
      (SELECT "entry" AS "hit" FROM (${union}) AS "walks" ${order} LIMIT ${limit}) AS "hits"
      LEFT JOIN "AuditEntry" ON "entry" = "hit" ${order}`,
    hits.flatMap((hit) => hit.params),
  );
}

/**
 * Counts the plan's matches, newest first, up to `countMax`. Conditions without an index are only checked for a limited
 * number of rows. Returns [found, checked].
 */
export function countSql(dialect: SqlDialect, plan: Plan, newerThan: Cursor | null): Sql {
  const checked = joinConditionsWithAnd(
    plan.residual.map((condition) => buildUnindexedCondition(dialect, condition)),
  );
  // Which rows are looked at only matters where some don't count. PostgreSQL might sort for it.
  const order = plan.residual.length === 0 ? "" : newestFirst;
  const driverOnlyPlan = { ...plan, residual: [] };
  const sources = buildWhereClauses(dialect, driverOnlyPlan, buildBeyondCursorSql(newerThan, "newer")).map(
    (where) =>
      sql(
        `SELECT "good" FROM (SELECT ${checked.text} AS "good" FROM "AuditEntry" WHERE ${where.text} ${order} LIMIT ${countMax + 1}) AS "walk"`,
        [...checked.params, ...where.params],
      ),
  );
  if (sources.length === 0) return sql(`SELECT '[0,0]' AS "json"`);
  return sql(
    `SELECT ${dialect.jsonText(dialect.jsonArray(`count(*) FILTER (WHERE "good")`, "count(*)"))} AS "json" FROM
      (SELECT "good" FROM (${sources.map((source) => source.text).join(" UNION ALL ")}) AS "walks" LIMIT ${countMax + 1}) AS "some"`,
    sources.flatMap((source) => source.params),
  );
}

/** Entry numbers, both ends included. */
export type Range = { low: number; high: number };

/** The number of entries also checked at each end of the time range, in case the clock was set back there. */
const marginEntries = 1_000;

/** The range of entries in the filter's time, as an array; null if there are none. */
export function buildEntryRangeSql({ jsonText, jsonArray }: SqlDialect, { from, to }: Filter): Sql {
  const buildBoundSql = (aggregate: "min" | "max", where: Sql | undefined, order: string) =>
    where === undefined
      ? sql(`(SELECT ${aggregate}("entry") FROM "AuditEntry")`)
      : sql(
          `(SELECT ${aggregate}("entry") FROM (SELECT "entry" FROM "AuditEntry" WHERE ${where.text} ${order} LIMIT ${marginEntries}) AS "end")`,
          where.params,
        );
  const low = buildBoundSql("min", buildTimeConditions({ from })[0], orders.newer);
  const high = buildBoundSql("max", buildTimeConditions({ to })[0], orders.older);
  return sql(`SELECT ${jsonText(jsonArray(low.text, high.text))} AS "json"`, [...low.params, ...high.params]);
}

/** Applies the other conditions to these entries, sorted by entry. */
export function buildFilterEntriesSql(
  dialect: SqlDialect,
  plan: Plan,
  entries: readonly number[],
  direction: Direction,
): Sql {
  const checks = plan.driver === null ? plan.residual : [plan.driver, ...plan.residual];
  const where = joinConditionsWithAnd([
    ...plan.time,
    ...checks.map((condition) => buildUnindexedCondition(dialect, condition)),
  ]);
  return sql(
    `SELECT ${dialect.jsonText(dialect.jsonList(`"entry"`))} AS "json" FROM (SELECT "entry" FROM "AuditEntry"
      WHERE "entry" IN (${dialect.integers("?")}) AND ${where.text.replaceAll('"at"', dialect.unindexed('"at"'))}
      ORDER BY "entry" ${direction === "older" ? "DESC" : "ASC"}) AS "left"`,
    [JSON.stringify(entries), ...where.params],
  );
}

export const buildRowsByEntrySql = (dialect: SqlDialect, entries: readonly number[]): Sql =>
  sql(
    `SELECT ${buildStoredRowSql(dialect)} AS "json" FROM "AuditEntry" WHERE "entry" IN (${dialect.integers("?")})
      ORDER BY "entry" DESC`,
    [JSON.stringify(entries)],
  );
