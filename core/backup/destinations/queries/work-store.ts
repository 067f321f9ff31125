import type { Database } from "#core/engine/db/index.ts";
import { dayMs } from "#core/kernel/time/durations.ts";
import { badCopyStatesSql, copyBatchSize, newestCopiesFirst } from "./copy-sql.ts";
import type { DestinationRecord } from "./destination-store.ts";

/** No copy waits longer than a day, so a later time was set by a wrong clock. */
const computeLatestValidRetry = (now: Date): Date => new Date(now.getTime() + 2 * dayMs);
const buildDueFilters = (now: Date) => [
  { nextTryAt: { lte: now } },
  { nextTryAt: { gt: computeLatestValidRetry(now) } },
];

/** Finds the copier's work: what to write, read again, repair, remove locally or download. */
export function createWorkStore({ prisma, dialect }: Pick<Database, "prisma" | "dialect">) {
  const buildRemovableArchivesSql = (destinationId: string, takenBefore: Date, fetchedBefore: Date) => ({
    sql: `FROM "Snapshot" AS "s" CROSS JOIN "Copy"
      WHERE "s"."id" IN (SELECT "id" FROM "Snapshot" WHERE "foundIn" = ?
          UNION SELECT "id" FROM "Snapshot" WHERE "takenAt" < ?)
        AND "s"."id" = "snapshotId" AND ${dialect.unindexed('"destinationId"')} = ? AND "Copy"."state" = 'good' AND "s"."state" IN ('verified', 'stale')
        AND "s"."awayAt" IS NULL AND NOT "s"."pinned"
        AND CASE WHEN "isFound" THEN "s"."foundIn" = "destinationId" AND "Copy"."id" <> "destinationId" || '/' || "s"."id"
          ELSE "s"."takenAt" < ? END
        AND ("s"."fetchedAt" IS NULL OR "s"."fetchedAt" < ?)
        AND "s"."id" IS DISTINCT FROM (SELECT "id" FROM "Snapshot" AS "n" WHERE "n"."clusterId" IS NOT DISTINCT FROM "s"."clusterId"
          AND "n"."datacenter" IS NOT DISTINCT FROM "s"."datacenter" AND "n"."state" = 'verified'
          AND "n"."foundIn" IS NOT DISTINCT FROM "s"."foundIn" ORDER BY "takenAt" DESC, "id" DESC LIMIT 1)`,
    values: [destinationId, takenBefore, destinationId, takenBefore, fetchedBefore],
  });

  return {
    /**
     * Good snapshots that a destination should have but doesn't, newest first. Archives of other programs don't count
     * as copies, because they can be deleted at any time. New snapshots are recognized by both clocks: the system clock
     * may have been set back, and a crash loses up to a minute of the other.
     */
    listSnapshotsToCopy: ({ id, clusterId, datacenter, since, createdAt }: DestinationRecord) =>
      prisma.$queryRaw<{ id: string }[]>`
        SELECT "id" FROM "Snapshot" AS "s" WHERE "state" IN ('verified', 'stale') AND "archiveSha256" IS NOT NULL AND "foundIn" IS NULL
          AND ("seenAt" >= ${since} OR "startedAt" >= ${createdAt})
          AND (CAST(${clusterId} AS TEXT) IS NULL OR "clusterId" = ${clusterId}) AND (CAST(${datacenter} AS TEXT) IS NULL OR "datacenter" = ${datacenter})
          AND NOT EXISTS (SELECT 1 FROM "Copy" WHERE "destinationId" = ${id} AND "snapshotId" = "s"."id" AND NOT "isFound")
        ORDER BY "takenAt" DESC LIMIT ${copyBatchSize}`,
    /** Of these snapshots, those that have no copy in a destination and are too old for `listSnapshotsToCopy`. */
    listOlderSnapshotsAmong: ({ id, since, createdAt }: DestinationRecord, ids: readonly string[]) =>
      prisma.$queryRawUnsafe<{ id: string }[]>(
        `SELECT "id" FROM "Snapshot" AS "s" WHERE "id" IN (${dialect.texts("?")})
          AND "archiveSha256" IS NOT NULL AND "foundIn" IS NULL
          AND NOT (COALESCE("seenAt" >= ?, FALSE) OR "startedAt" >= ?)
          AND NOT EXISTS (SELECT 1 FROM "Copy" WHERE "destinationId" = ? AND "snapshotId" = "s"."id" AND NOT "isFound")`,
        JSON.stringify(ids),
        since,
        createdAt,
        id,
      ),
    /**
     * The snapshots that a destination should copy, but that have no good copy in any. @param ids null: check all
     * snapshots.
     */
    async listAwaitingFirstCopy(ids: readonly string[] | null): Promise<ReadonlySet<string>> {
      const idCondition = ids === null ? "TRUE" : `"s"."id" IN (${dialect.texts("?")})`;
      const waitingRows = await prisma.$queryRawUnsafe<{ id: string }[]>(
        `SELECT "s"."id" FROM "Snapshot" AS "s" WHERE ${idCondition} AND "s"."archiveSha256" IS NOT NULL
          AND NOT EXISTS (SELECT 1 FROM "Copy" AS "c" JOIN "Destination" AS "h" ON "h"."id" = "c"."destinationId"
            WHERE "c"."snapshotId" = "s"."id" AND "c"."state" = 'good' AND NOT "c"."isFound" AND "h"."heldFor" IS NULL)
          AND EXISTS (SELECT 1 FROM "Destination" AS "d" WHERE "d"."enabled"
            AND ("s"."seenAt" >= "d"."since" OR "s"."startedAt" >= "d"."createdAt")
            AND ("d"."clusterId" IS NULL OR "d"."clusterId" = "s"."clusterId")
            AND ("d"."datacenter" IS NULL OR "d"."datacenter" = "s"."datacenter")
            AND NOT EXISTS (SELECT 1 FROM "Copy" AS "e" WHERE "e"."snapshotId" = "s"."id"
              AND "e"."destinationId" = "d"."id" AND "e"."state" = 'expired'))`,
        ...(ids === null ? [] : [JSON.stringify(ids)]),
      );
      return new Set(waitingRows.map(({ id }) => id));
    },
    findNextWaitingCopy: (destinationId: string, now: Date) =>
      prisma.copy.findFirst({
        where: { destinationId, state: "waiting", OR: [{ nextTryAt: null }, ...buildDueFilters(now)] },
        orderBy: newestCopiesFirst,
      }),
    /** The latest copies of which no file is known. */
    listUnwrittenCopies: (destinationId: string) =>
      prisma.copy.findMany({
        where: { destinationId, state: { in: ["waiting", "copying"] }, copiedAt: null },
        orderBy: newestCopiesFirst,
        take: copyBatchSize,
      }),
    /** Lets copies in progress start again. It reads first, because every write makes open pages reload. */
    async requeueInterruptedCopies(destinationId: string): Promise<void> {
      const where = { destinationId, state: "copying" } as const;
      if ((await prisma.copy.count({ where })) > 0)
        await prisma.copy.updateMany({ where, data: { state: "waiting" } });
    },
    /** The next copy to verify: a good one after its interval, or else a bad one that can't be replaced from here. */
    async findNextCopyToVerify(destinationId: string, before: Date, now: Date) {
      const isDueSql = `("nextTryAt" <= ? OR "nextTryAt" > ?)`;
      const due = [now, computeLatestValidRetry(now)];
      /** Reads only an index, in its order, because usually no copy is due. */
      const findLeastRecentlyChecked = async (condition: string, ...params: Date[]) => {
        const [row] = await prisma.$queryRawUnsafe<{ id: string }[]>(
          `SELECT "id" FROM "Copy" ${dialect.indexedBy("Copy_counts_idx")} WHERE "destinationId" = ? AND ${condition}
            ORDER BY "checkedAt" NULLS FIRST LIMIT 1`,
          destinationId,
          ...params,
        );
        return row === undefined ? null : prisma.copy.findUnique({ where: { id: row.id } });
      };
      const isOld = `"nextTryAt" IS NULL AND ("checkedAt" < ? OR "checkedAt" > ?)`;
      return (
        (await findLeastRecentlyChecked(
          `"state" = 'good' AND (${isOld} OR ${isDueSql})`,
          before,
          now,
          ...due,
        )) ?? findLeastRecentlyChecked(`"state" IN (${badCopyStatesSql}) AND ${isDueSql}`, ...due)
      );
    },
    /** Missing and damaged copies of good snapshots wait to be written again. */
    async requeueBadCopies(): Promise<void> {
      const badCopies = await prisma.$queryRaw<{ id: string }[]>`
        SELECT "c"."id" FROM "Copy" AS "c" CROSS JOIN "Snapshot" AS "s"
        WHERE "c"."destinationId" IN (SELECT "id" FROM "Destination") AND "c"."state" IN ('damaged', 'gone')
          AND "s"."id" = "c"."snapshotId"
          AND NOT "c"."isFound" AND "s"."state" IN ('verified', 'stale') LIMIT ${copyBatchSize}`;
      if (badCopies.length === 0) return;
      const where = { id: { in: badCopies.map(({ id }) => id) } };
      await prisma.copy.updateMany({
        where,
        data: { state: "waiting", attempts: 0, nextTryAt: null, copiedAt: null },
      });
    },
    /** Damaged archives that a good copy could replace. */
    listRepairableSnapshots: () =>
      prisma.$queryRaw<{ id: string }[]>`
        SELECT "id" FROM "Snapshot" WHERE "state" = 'corrupt'
          AND EXISTS (SELECT 1 FROM "Copy" WHERE "snapshotId" = "Snapshot"."id" AND "state" = 'good') LIMIT ${copyBatchSize}`,
    /** Copies whose snapshot is no longer here. */
    listCopiesOfDeletedSnapshots: () =>
      prisma.$queryRaw<{ id: string }[]>`
        SELECT "id" FROM "Copy" WHERE "leftAt" IS NULL
          AND NOT EXISTS (SELECT 1 FROM "Snapshot" WHERE "Snapshot"."id" = "Copy"."snapshotId") LIMIT ${copyBatchSize}`,
    /** Copies whose local archive may be removed, oldest first. */
    async listCopiesWithRemovableArchive(destinationId: string, takenBefore: Date, fetchedBefore: Date) {
      const { sql, values } = buildRemovableArchivesSql(destinationId, takenBefore, fetchedBefore);
      const copyIdRows = await prisma.$queryRawUnsafe<{ id: string }[]>(
        `SELECT "Copy"."id" ${sql} ORDER BY "s"."takenAt" LIMIT ${copyBatchSize}`,
        ...values,
      );
      const rows = await prisma.copy.findMany({ where: { id: { in: copyIdRows.map(({ id }) => id) } } });
      return rows.sort((a, b) => a.takenAt.getTime() - b.takenAt.getTime());
    },
    async countRemovableArchives(destinationId: string, takenBefore: Date, fetchedBefore: Date) {
      const { sql, values } = buildRemovableArchivesSql(destinationId, takenBefore, fetchedBefore);
      const [sums] = await prisma.$queryRawUnsafe<{ count: unknown; bytes: unknown }[]>(
        `SELECT COUNT(*) AS "count", CAST(COALESCE(SUM("s"."archiveBytes"), 0) AS BIGINT) AS "bytes" ${sql}`,
        ...values,
      );
      return { count: Number(sums?.count), bytes: Number(sums?.bytes) };
    },
    /**
     * Archives that exist only as copies although they are pinned, or although this destination no longer allows
     * removing local archives. The latter only if they were removed after a time.
     */
    listArchivesToDownload: (destinationId: string, removedAfter: Date) =>
      prisma.$queryRaw<{ id: string }[]>`
        SELECT "s"."id" FROM "Snapshot" AS "s" CROSS JOIN "Copy" AS "c"
        WHERE "s"."id" = "snapshotId" AND "destinationId" = ${destinationId} AND "c"."state" = 'good' AND "s"."awayAt" IS NOT NULL
          AND ("s"."pinned" OR ("s"."foundIn" IS NULL AND "s"."awayAt" > ${removedAfter} AND NOT EXISTS (
            SELECT 1 FROM "Copy" AS "o" JOIN "Destination" AS "d" ON "d"."id" = "o"."destinationId"
            WHERE "o"."snapshotId" = "s"."id" AND "o"."state" = 'good' AND "d"."giveUpDays" IS NOT NULL AND "d"."enabled")))
        ORDER BY "s"."takenAt" DESC LIMIT ${copyBatchSize}`,
  };
}
