import { z } from "zod";
import type { LastingRecordCounts } from "#core/engine/archive/changes/index.ts";
import type { Database, SqlDialect } from "#core/engine/db/index.ts";
import { type Datacenter, pickScope } from "#core/kernel/operations/scope.ts";
import { defineStoredJson, parseTransientJson } from "#core/kernel/stored-json.ts";
import type { TimedCounts } from "./rule/counts.ts";

export const storedCounts = defineStoredJson(
  "the record counts of a datacenter",
  z.record(z.string(), z.number()),
);

export type CountStore = ReturnType<typeof createCountStore>;
/** A snapshot with its counts. */
type CountedSnapshot = TimedCounts & { id: string };

const isCounted = `change."isTaken" AND change."countsJson" IS NOT NULL`;
const isVerified = `EXISTS (SELECT 1 FROM "Snapshot" WHERE "Snapshot"."id" = change."id" AND "Snapshot"."state" = 'verified')`;
/** The counts after a large loss are the reference for the next loss, unless the records have come back. */
const isUsual = `(change."removalId" IS NULL OR EXISTS (SELECT 1 FROM "Loss"
  WHERE "Loss"."id" = change."removalId" AND "Loss"."largeUntil" IS NULL
    AND ("Loss"."endedAt" IS NULL OR "Loss"."markedBy" IS NOT NULL)))`;
const newestChangeFirst = `ORDER BY change."takenAt" DESC, change."id" DESC`;

const buildCountsSql = (dialect: SqlDialect, condition: string) => `
  SELECT ${dialect.jsonText(dialect.jsonList(dialect.jsonArray('"id"', dialect.jsonTime('"takenAt"'), '"countsJson"')))} AS "json" FROM (
    SELECT change."id", change."takenAt", change."countsJson" FROM "SnapshotChange" change
    WHERE change."clusterId" = ? AND change."datacenter" = ? AND ${isCounted} AND ${condition} ${newestChangeFirst}`;

/** For each datacenter of a JSON list, its latest verified snapshot and the counts of the latest one in a period. */
function buildLatestWithSampleSql({ elements, json, jsonArray, jsonList, jsonText }: SqlDialect): string {
  const buildLatestSubquery = (value: string, condition: string) =>
    `(SELECT ${value} FROM "SnapshotChange" change WHERE change."clusterId" = "dc"."value" ->> 'clusterId'
      AND change."datacenter" = "dc"."value" ->> 'datacenter' AND ${isCounted} AND ${condition} ${newestChangeFirst} LIMIT 1)`;
  const latestVerifiedSql = json(buildLatestSubquery(jsonArray('change."id"', '"countsJson"'), isVerified));
  const sample = buildLatestSubquery(
    '"countsJson"',
    `"takenAt" >= ? AND "takenAt" <= ? AND "removalId" IS NULL`,
  );
  return `SELECT ${jsonText(jsonList(jsonArray(json('"dc"."value"'), latestVerifiedSql, sample)))} AS "json" FROM ${elements("?", "dc")}`;
}

type CountRow = [id: string, takenAt: string, countsJson: string];

/** A snapshot with unreadable counts is like one that wasn't counted. */
function toCountedSnapshot([id, takenAt, countsJson]: CountRow): CountedSnapshot | null {
  const counts = storedCounts.readOr(countsJson, null);
  return counts === null ? null : { id, atMs: Date.parse(takenAt), counts };
}

/** Reads the numbers of records that were stored with the summaries. */
export function createCountStore({ prisma, dialect }: Database) {
  /** Reads all rows as one JSON text, because there can be a snapshot for every minute of a month. */
  async function queryCountedSnapshots(text: string, params: readonly unknown[]): Promise<CountedSnapshot[]> {
    const [row] = await prisma.$queryRawUnsafe<{ json: string }[]>(`${text}) AS "counted"`, ...params);
    return parseTransientJson<CountRow[]>(row?.json ?? "[]")
      .map(toCountedSnapshot)
      .filter((snapshot) => snapshot !== null);
  }

  return {
    /**
     * Snapkeep's snapshots between two times, newest first, that can have the usual counts.
     * @param restoreId the latest restore. Snapshots that it explains are included.
     */
    listCountsInPeriod: (
      dc: Datacenter,
      { since, until, restoreId }: { since: Date; until: Date; restoreId: string },
    ) =>
      queryCountedSnapshots(
        buildCountsSql(
          dialect,
          `change."takenAt" >= ? AND change."takenAt" < ? AND (${isUsual} OR change."removalId" = ?)`,
        ),
        [dc.clusterId, dc.datacenter, since, until, restoreId],
      ),
    /** The latest of these snapshots up to a time. */
    listLatestCountsUntil: (dc: Datacenter, until: Date) =>
      queryCountedSnapshots(`${buildCountsSql(dialect, `change."takenAt" <= ? AND ${isUsual}`)} LIMIT 1`, [
        dc.clusterId,
        dc.datacenter,
        until,
      ]),
    /** The snapshots with a good archive, newest first. */
    listVerifiedCounts: (dc: Datacenter) =>
      queryCountedSnapshots(buildCountsSql(dialect, isVerified), [dc.clusterId, dc.datacenter]),
    /** The restores of a period that have replaced the data, or may have. The latest is last. */
    listRestores: (dc: Datacenter, since: Date, until: Date) =>
      prisma.restore.findMany({
        where: {
          ...pickScope(dc),
          firstByteSentAt: { gte: since, lte: until },
          state: { in: ["running", "interrupted", "succeeded", "unknown"] },
        },
        orderBy: { sendNumber: { sort: "asc", nulls: "first" } },
        select: { id: true, snapshotId: true, returnOf: true, firstByteSentAt: true },
      }),
    /** For each datacenter that has both: its latest verified snapshot, and the counts of one from a period. */
    async listLatestCountsWithSample(
      datacenters: readonly Datacenter[],
      { since, until }: { since: Date; until: Date },
    ) {
      const list = JSON.stringify(
        datacenters.map(({ clusterId, datacenter }) => ({ clusterId, datacenter })),
      );
      const [row] = await prisma.$queryRawUnsafe<{ json: string }[]>(
        buildLatestWithSampleSql(dialect),
        since,
        until,
        list,
      );
      const datacenterRows = parseTransientJson<[Datacenter, [string, string] | null, string | null][]>(
        row?.json ?? "[]",
      );
      return datacenterRows
        .map(([dc, latestVerified, sampleJson]) => {
          if (latestVerified === null) return null;
          const counts = storedCounts.readOr(latestVerified[1], null);
          const sample = storedCounts.readOr(sampleJson, null);
          return counts === null || sample === null ? null : { dc, id: latestVerified[0], counts, sample };
        })
        .filter((row) => row !== null);
    },
    async readRecordCounts(id: string): Promise<LastingRecordCounts | null> {
      const row = await prisma.snapshotChange.findUnique({ where: { id }, select: { countsJson: true } });
      return storedCounts.readOr(row?.countsJson ?? null, null);
    },
  };
}
