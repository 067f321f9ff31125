import type { Database, SqlDialect, Tx } from "#core/engine/db/index.ts";
import { compareDatacenters } from "#core/kernel/text/compare-names.ts";
import { badCopyStates, type CopyState } from "../names.ts";

type Destination = Scope & { id: string; since: Date; createdAt: Date };
/** A time as plain SQL returns it: text from SQLite, a date from PostgreSQL. Both are compared and read by `new Date()` alike. */
export type StoredTime = string | Date;
type Scope = { clusterId: string | null; datacenter: string | null };
export type CoverageDatacenterRow = Scope & {
  clusterName: string;
  snapshots: bigint;
  onlyHere: bigint;
  latestAt: StoredTime | null;
};
type LatestCopyRow = Scope & { destinationId: string; latestAt: StoredTime };
export type CoverageGap = Scope & { destinationId: string; latestAt: StoredTime | null };
export type CoverageGapRow = { position: bigint; behind: bigint; bad: bigint | null; tried: bigint | null };
type CopyProblemRow = Scope & {
  destinationId: string;
  clusterName: string;
  state: Extract<CopyState, "waiting" | "damaged" | "gone" | "unreadable">;
  copies: bigint;
  bytes: bigint;
  takenAt: StoredTime;
  text: string | null;
  said: string | null;
  nextTryAt: StoredTime | null;
};

/** Before every snapshot, in both databases. */
const earliestTime = "0001-01-01T00:00:00.000";

/**
 * Selects the bad copies `c` with their destinations `d`, and the waiting ones that meet a condition. Nothing can replace a
 * copy that only a destination's own rules keep, so its loss is reported for seven days. The index skips all good copies.
 */
export const buildBadCopiesSql = ({ indexedBy }: SqlDialect, waiting: string): string =>
  `FROM "Destination" AS "d" CROSS JOIN "Copy" AS "c" ${indexedBy("Copy_destinationId_state_takenAt_idx")}
  WHERE "destinationId" = "d"."id" AND "state" IN ('unreadable', 'damaged', 'gone', 'waiting')
    AND ("state" = 'unreadable' OR ("state" IN ('damaged', 'gone') AND "rulesJson" IS NOT NULL AND NOT "isFound" AND "attempts" < 7)
      OR ("leftAt" IS NULL AND ("state" IN ('damaged', 'gone') OR ("state" = 'waiting' AND ${waiting}))))`;

/** Counts archives and copies per datacenter. */
export function createCopyCoverageStore({ prisma, dialect }: Pick<Database, "prisma" | "dialect">) {
  return {
    /**
     * Good snapshots by datacenter. They are counted in an index, and only the latest is read, for its cluster's name.
     * @param offHostIds the destinations that outlive this host.
     */
    countSnapshotsByDatacenter: (offHostIds: readonly string[], now: Date) =>
      prisma
        .$queryRawUnsafe<CoverageDatacenterRow[]>(
          `WITH "dc" AS (SELECT "clusterId", "datacenter", MAX("takenAt") AS "namedAt", COUNT(*) AS "snapshots",
          MAX(CASE WHEN "state" = 'verified' AND "takenAt" <= ? THEN "takenAt" END) AS "latestAt",
          COUNT(*) FILTER (WHERE NOT EXISTS (SELECT 1 FROM "Copy" AS "c" WHERE "c"."snapshotId" = "s"."id" AND "c"."state" = 'good'
            AND "c"."destinationId" IN (${dialect.texts("?")}))) AS "onlyHere"
        FROM "Snapshot" AS "s" WHERE ${dialect.unindexed('"state"')} IN ('verified', 'stale')
        GROUP BY "clusterId", "datacenter")
        SELECT "clusterId", "datacenter", "snapshots", "latestAt", "onlyHere",
          (SELECT MAX("clusterName") FROM "Snapshot" AS "s" WHERE "s"."takenAt" = "dc"."namedAt"
            AND ${dialect.sameName('"s"."clusterId"', '"dc"."clusterId"')}
            AND ${dialect.sameName('"s"."datacenter"', '"dc"."datacenter"')}) AS "clusterName"
        FROM "dc"`,
          now,
          JSON.stringify(offHostIds),
        )
        .then((rows) =>
          rows.sort(
            (a, b) =>
              Number(a.datacenter === null) - Number(b.datacenter === null) || compareDatacenters(a, b),
          ),
        ),
    /** The latest good copy of each datacenter in each destination. */
    listLatestGoodCopies: (now: Date) =>
      prisma.$queryRaw<LatestCopyRow[]>`
        SELECT "destinationId", "clusterId", "datacenter", MAX("takenAt") AS "latestAt" FROM "Copy"
        WHERE "state" = 'good' AND "leftAt" IS NULL AND NOT "isStale" AND "takenAt" <= ${now}
        GROUP BY "destinationId", "clusterId", "datacenter"`,
    /**
     * The copies that are missing after the latest one, without those that the destination's rules deleted. `position`:
     * the index of the gap.
     */
    countMissingCopies: (gaps: readonly CoverageGap[]) =>
      prisma.$queryRawUnsafe<CoverageGapRow[]>(
        `SELECT CAST("g"."value" ->> 'position' AS INTEGER) AS "position", COUNT(*) AS "behind",
          COUNT(*) FILTER (WHERE "c"."state" IN ('damaged', 'gone', 'unreadable')) AS "bad",
          COUNT(*) FILTER (WHERE "c"."id" IS NULL OR "c"."attempts" > 0) AS "tried"
        FROM ${dialect.elements("?", "g")}
        JOIN "Snapshot" AS "s" ON ${dialect.sameName('"s"."clusterId"', `"g"."value" ->> 'clusterId'`)}
          AND ${dialect.sameName('"s"."datacenter"', `"g"."value" ->> 'datacenter'`)}
          AND "s"."takenAt" > ${dialect.toTime(`"g"."value" ->> 'latestAt'`)} AND "s"."state" = 'verified'
        LEFT JOIN "Copy" AS "c" ON "c"."snapshotId" = "s"."id" AND "c"."destinationId" = "g"."value" ->> 'destinationId'
        WHERE "c"."state" IS DISTINCT FROM 'expired' GROUP BY "g"."value" ->> 'position'`,
        JSON.stringify(
          gaps.map((gap, position) => ({ ...gap, position, latestAt: gap.latestAt ?? earliestTime })),
        ),
      ),
    /** Copies that are bad or can't be created, by datacenter and state, with the message of the latest one. */
    listCopyProblems: () =>
      prisma.$queryRawUnsafe<CopyProblemRow[]>(`
        SELECT * FROM (
          SELECT "destinationId", "c"."clusterId", "clusterName", "c"."datacenter", "state", "takenAt", "text", "said", "nextTryAt",
            COUNT(*) OVER "same" AS "copies", CAST(SUM("bytes") OVER "same" AS BIGINT) AS "bytes",
            ROW_NUMBER() OVER (PARTITION BY "destinationId", "c"."clusterId", "c"."datacenter", "state" ORDER BY "takenAt" DESC) AS "position"
          ${buildBadCopiesSql(dialect, `("attempts" > 0 OR "d"."failingSince" IS NOT NULL)`)}
          WINDOW "same" AS (PARTITION BY "destinationId", "c"."clusterId", "c"."datacenter", "state")) AS "bad"
        WHERE "position" = 1 ORDER BY "state", "takenAt" DESC`),
    /** Matching good snapshots from before the destination was added, without a copy there. */
    async countOlderSnapshots({ id, clusterId, datacenter, since, createdAt }: Destination): Promise<number> {
      // Usually few snapshots are that old, so this starts from their index.
      const [row] = await prisma.$queryRaw<{ count: bigint }[]>`
        SELECT COUNT(*) AS "count"
        FROM (SELECT "id" FROM "Snapshot" WHERE "seenAt" < ${since} OR "seenAt" IS NULL) AS "early" CROSS JOIN "Snapshot" AS "s"
        WHERE "s"."id" = "early"."id" AND "startedAt" < ${createdAt}
          AND "state" IN ('verified', 'stale') AND "archiveSha256" IS NOT NULL AND "foundIn" IS NULL
          AND (CAST(${clusterId} AS TEXT) IS NULL OR "clusterId" = ${clusterId}) AND (CAST(${datacenter} AS TEXT) IS NULL OR "datacenter" = ${datacenter})
          AND NOT EXISTS (SELECT 1 FROM "Copy" WHERE "destinationId" = ${id} AND "snapshotId" = "s"."id" AND NOT "isFound")`;
      return Number(row?.count ?? 0n);
    },
    /** Ends the pauses of the copies whose write has failed. */
    retryFailedCopies: (destinationId: string) =>
      prisma.copy.updateMany({
        where: { destinationId, state: "waiting", NOT: { nextTryAt: null } },
        data: { nextTryAt: null },
      }),
    /** Makes waiting and bad copies due immediately. */
    retryWaitingCopies: (destinationId: string, now: Date, tx: Tx = prisma) =>
      tx.copy.updateMany({
        where: { destinationId, state: { in: ["waiting", ...badCopyStates] }, nextTryAt: { gt: now } },
        data: { nextTryAt: now },
      }),
  };
}
