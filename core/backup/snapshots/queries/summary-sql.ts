import type { SqlDialect } from "#core/engine/db/index.ts";
import type { Datacenter } from "#core/kernel/operations/scope.ts";
import type { SnapshotSql } from "./page-sql.ts";

/** Start and end of a period. The end isn't included. */
export type HistorySpan = readonly [Date, Date];

/** All datacenters with rows. Jumps from one to the next in the index instead of reading all rows. */
export const withDatacentersSql = `WITH RECURSIVE
    "cluster"("id") AS (
      SELECT min("clusterId") FROM "Snapshot"
      UNION ALL
      SELECT (SELECT min("clusterId") FROM "Snapshot" WHERE "clusterId" > "cluster"."id") FROM "cluster" WHERE "id" IS NOT NULL),
    "dc"("id", "datacenter") AS (
      SELECT "id", (SELECT min("datacenter") FROM "Snapshot" WHERE "clusterId" = "cluster"."id") FROM "cluster" WHERE "id" IS NOT NULL
      UNION ALL
      SELECT "id", (SELECT min("datacenter") FROM "Snapshot" WHERE "clusterId" = "dc"."id" AND "datacenter" > "dc"."datacenter")
        FROM "dc" WHERE "datacenter" IS NOT NULL)`;
export const datacentersSql = `${withDatacentersSql} SELECT "id" AS "clusterId", "datacenter" FROM "dc" WHERE "datacenter" IS NOT NULL`;

/**
 * Datacenters with a good snapshot taken by Snapkeep. An upload alone doesn't mean that a datacenter should be
 * monitored.
 */
export const takenDatacentersSql = `${datacentersSql} AND EXISTS (SELECT 1 FROM "Snapshot" AS "s"
    WHERE "s"."clusterId" = "dc"."id" AND "s"."datacenter" = "dc"."datacenter"
      AND "s"."mode" <> 'file' AND "s"."state" IN ('verified', 'stale'))`;

const attemptsOfDatacenter = `FROM "Snapshot" AS "s"
    WHERE "s"."clusterId" = "dc"."id" AND "s"."datacenter" = "dc"."datacenter" AND "s"."mode" <> 'file'`;

/**
 * Each datacenter with the cluster's name at its latest attempt, which is null if it only has uploads, and whether it has
 * something to draw in a period.
 */
export const buildNamedDatacentersSql = ([from, to]: HistorySpan): SnapshotSql => ({
  text: `${withDatacentersSql} SELECT "id" AS "clusterId", "datacenter",
    (SELECT "s"."clusterName" ${attemptsOfDatacenter} ORDER BY "s"."takenAt" DESC, "s"."id" DESC LIMIT 1) AS "clusterName",
    (SELECT "s"."id" ${attemptsOfDatacenter} AND "s"."takenAt" >= ? AND "s"."takenAt" < ?
      AND ("s"."archiveBytes" IS NOT NULL OR "s"."state" = 'failed') LIMIT 1) AS "drawnId"
    FROM "dc" WHERE "datacenter" IS NOT NULL`,
  params: [from, to],
});

export const latestSizesSql = `${withDatacentersSql} SELECT (SELECT "archiveBytes" FROM "Snapshot" AS "s"
    WHERE "s"."clusterId" = "dc"."id" AND "s"."datacenter" = "dc"."datacenter" AND "s"."state" IN ('verified', 'stale')
    ORDER BY "s"."takenAt" DESC, "s"."id" DESC LIMIT 1) AS "bytes" FROM "dc" WHERE "datacenter" IS NOT NULL`;

/** Equal parts of a period as JSON, for `buildStateCountsSql` and `buildLatestSizesSql`. */
export function splitSpanToJson([from, to]: HistorySpan, parts: number): string {
  const ms = (to.getTime() - from.getTime()) / parts;
  // Without its time zone, a time sorts before the same stored time.
  const formatPartStart = (part: number) => new Date(from.getTime() + part * ms).toISOString().slice(0, -1);
  return JSON.stringify(
    Array.from({ length: parts }, (_, part) => [formatPartStart(part), formatPartStart(part + 1)]),
  );
}

/** Selects from a datacenter's snapshots in a period. Ignores uploads, which say nothing about its state. */
const buildIntervalSubquery = (dialect: SqlDialect, selection: string, condition: string): string =>
  `(SELECT ${selection} FROM "Snapshot" WHERE "clusterId" = "dc"."clusterId" AND "datacenter" = "dc"."datacenter" AND "mode" <> 'file'
      AND "takenAt" >= ${dialect.toTime(`"part"."value" ->> 0`)} AND "takenAt" < ${dialect.toTime(`"part"."value" ->> 1`)} AND ${condition})`;

/** A JSON array with one selected value per part. */
const buildPerIntervalSql = (
  dialect: SqlDialect,
  selection: string,
  { clusterId, datacenter }: Datacenter,
  parts: string,
): SnapshotSql => ({
  text: `SELECT ${dialect.jsonText(dialect.jsonList(selection))} AS "json"
    FROM (SELECT ? AS "clusterId", ? AS "datacenter") AS "dc", ${dialect.elements("?", "part")}`,
  params: [clusterId, datacenter, parts],
});

/** A number of snapshots, and the time of the last one. */
type CountAndLatest = [count: number, latestAt: string | null];
export type StateCounts = [good: number, stale: CountAndLatest, failed: CountAndLatest];

/**
 * The number of good, stale and failed snapshots. Each of these is a range of an index, which takes a third of the time
 * of one pass over all states.
 */
export function buildStateCountsSql(dialect: SqlDialect, dc: Datacenter, parts: string): SnapshotSql {
  const countAndLatest = dialect.jsonArray("count(*)", dialect.jsonTime('max("takenAt")'));
  const selection = dialect.jsonArray(
    buildIntervalSubquery(dialect, "count(*)", `"state" = 'verified'`),
    dialect.json(buildIntervalSubquery(dialect, countAndLatest, `"state" = 'stale'`)),
    dialect.json(buildIntervalSubquery(dialect, countAndLatest, `"state" IN ('failed', 'corrupt')`)),
  );
  return buildPerIntervalSql(dialect, selection, dc, parts);
}

export type SizePoint = [takenAt: string, archiveBytes: number, raftIndex: number | null];
const buildSizePointSql = (dialect: SqlDialect) =>
  dialect.jsonArray(dialect.jsonTime('"takenAt"'), '"archiveBytes"', '"raftIndex"');
const hasSize = `"archiveBytes" IS NOT NULL`;

/** The first `limit` snapshots with a size in a period, as one JSON array. */
export const buildSizesSql = (
  dialect: SqlDialect,
  { clusterId, datacenter }: Datacenter,
  [from, to]: HistorySpan,
  limit: number,
): SnapshotSql => ({
  text: `SELECT ${dialect.jsonText(dialect.jsonList(buildSizePointSql(dialect)))} AS "json" FROM (
    SELECT "takenAt", "archiveBytes", "raftIndex" FROM "Snapshot" WHERE "clusterId" = ? AND "datacenter" = ? AND "mode" <> 'file'
      AND "takenAt" >= ? AND "takenAt" < ? AND ${hasSize} ORDER BY "takenAt", "id" LIMIT ${limit}) AS "sized"`,
  params: [clusterId, datacenter, from, to],
});

/** The latest snapshot with a size in each part, or null. */
export function buildLatestSizesSql(dialect: SqlDialect, dc: Datacenter, parts: string): SnapshotSql {
  const newest = buildIntervalSubquery(
    dialect,
    buildSizePointSql(dialect),
    `${hasSize} ORDER BY "takenAt" DESC, "id" DESC LIMIT 1`,
  );
  return buildPerIntervalSql(dialect, dialect.json(newest), dc, parts);
}
