import type { SqlDialect } from "#core/engine/db/index.ts";
import type { Scope } from "#core/kernel/operations/scope.ts";
import type { Measure, SnapshotState } from "../names.ts";
import { isKeptSql, joinSqlWithAnd, measureSql, type SnapshotSql, snapshotSql } from "./page-sql.ts";
import { type HistorySpan, withDatacentersSql } from "./summary-sql.ts";

const markedStates: readonly SnapshotState[] = ["failed", "stale", "corrupt"];
const inSpan = `"takenAt" >= ? AND "takenAt" < ?`;
const isDrawn = `${inSpan} AND (${isKeptSql} OR "state" = 'failed')`;
const ofDatacenter = `FROM "Snapshot" WHERE "clusterId" = "dc"."id" AND "datacenter" = "dc"."datacenter"`;

/** Each datacenter and each incomplete label of files, with a row to draw in the period if it has one. */
export const buildTrendScopesSql = (span: HistorySpan): SnapshotSql =>
  snapshotSql(
    `${withDatacentersSql} SELECT "id" AS "clusterId", "datacenter",
      (SELECT "clusterName" ${ofDatacenter} ORDER BY "takenAt" DESC LIMIT 1) AS "clusterName",
      (SELECT "id" ${ofDatacenter} AND ${isDrawn} LIMIT 1) AS "drawnId"
      FROM "dc" WHERE "datacenter" IS NOT NULL
    UNION ALL ${buildLabelsSql(`"clusterId" IS NULL`)}
    UNION ALL ${buildLabelsSql(`"clusterId" IN (SELECT "id" FROM "cluster") AND "datacenter" IS NULL`)}`,
    ...span,
    ...span,
    ...span,
  );

const buildLabelsSql = (condition: string): string =>
  `SELECT "clusterId", "datacenter", max("clusterName"), min("id") FILTER (WHERE ${isDrawn})
    FROM "Snapshot" WHERE ${condition} GROUP BY "clusterId", "datacenter"`;

/** Rows that look alike in a chart. If they are too many, each part of their period keeps its first row in each order. */
export type TrendSeries = { rows: SnapshotSql; orders: readonly string[] };

/** Each series is thinned alone, so that a few files or failures never vanish among thousands of snapshots. */
export function buildTrendSeries({ clusterId, datacenter }: Scope, measure: Measure): TrendSeries[] {
  const inScope = Object.entries({ clusterId, datacenter }).map(([column, name]) =>
    name === null ? snapshotSql(`"${column}" IS NULL`) : snapshotSql(`"${column}" = ?`, name),
  );
  const value = measureSql[measure];
  return [
    ...[`"mode" <> 'file'`, `"mode" = 'file'`].map((origin) => ({
      rows: joinSqlWithAnd([...inScope, snapshotSql(`${origin} AND ${isKeptSql} AND ${value} IS NOT NULL`)]),
      orders: [value, `${value} DESC`],
    })),
    ...markedStates.map((state) => ({
      rows: joinSqlWithAnd([...inScope, snapshotSql(`"state" = ?`, state)]),
      orders: [`"takenAt" DESC`],
    })),
  ];
}

export type TrendEdge = [id: string, takenAt: string];

/** The oldest or the newest rows of a series, each as a `TrendEdge`. */
export const buildSeriesEdgeSql = (
  dialect: SqlDialect,
  { rows }: TrendSeries,
  span: HistorySpan,
  direction: "ASC" | "DESC",
  limit: number,
): SnapshotSql =>
  snapshotSql(
    `SELECT ${dialect.jsonText(dialect.jsonArray('"id"', dialect.jsonTime('"takenAt"')))} AS "json"
      FROM "Snapshot" WHERE ${rows.text} AND ${inSpan} ORDER BY "takenAt" ${direction} LIMIT ${limit}`,
    ...rows.params,
    ...span,
  );

/** For each of the parts from `splitSpanToJson`, a JSON array with the first ID in each order, or nulls. */
export function buildExtremesSql(
  dialect: SqlDialect,
  { rows, orders }: TrendSeries,
  parts: string,
): SnapshotSql {
  const [from, to] = [0, 1].map((end) => dialect.toTime(`"part"."value" ->> ${end}`));
  const firstIds = orders.map(
    (order) => `(SELECT "Snapshot"."id" FROM "Snapshot"
      WHERE ${rows.text} AND "takenAt" >= ${from} AND "takenAt" < ${to} ORDER BY ${order} LIMIT 1)`,
  );
  return snapshotSql(
    `SELECT ${dialect.jsonText(dialect.jsonArray(...firstIds))} AS "json" FROM ${dialect.elements("?", "part")}`,
    ...orders.flatMap(() => rows.params),
    parts,
  );
}

/** These snapshots, oldest first, each as a `TrendPoint` with the database's form of its time. */
export function buildTrendPointsSql(dialect: SqlDialect, ids: readonly string[]): SnapshotSql {
  const point = dialect.jsonObject({
    id: '"id"',
    takenAt: dialect.jsonTime('"takenAt"'),
    state: '"state"',
    isFile: dialect.jsonFlag(`"mode" = 'file'`),
    ...measureSql,
  });
  return snapshotSql(
    `SELECT ${dialect.jsonText(point)} AS "json" FROM "Snapshot" WHERE "id" IN (${dialect.texts("?")}) ORDER BY "takenAt", "id"`,
    JSON.stringify(ids),
  );
}
