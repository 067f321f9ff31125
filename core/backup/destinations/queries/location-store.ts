import type { Database, Tx } from "#core/engine/db/index.ts";
import { newestCopiesFirst } from "./copy-sql.ts";

type EncryptionLimits = { now: Date; seenAfter: Date };

const canBeEncryptedSql = `"objectName" NOT LIKE '%.age' AND NOT "isFound"
  AND ("lockedUntil" IS NULL OR "lockedUntil" <= ?) AND COALESCE("seenAt", "takenAt") > ?
  AND EXISTS (SELECT 1 FROM "Snapshot" AS "s" WHERE "s"."id" = "Copy"."snapshotId" AND "s"."awayAt" IS NULL AND "s"."state" <> 'corrupt')`;

/** Queries about all copies in a destination, for when it is recognized, moved, encrypted or removed. */
export function createLocationStore({ prisma }: Pick<Database, "prisma">) {
  /**
   * The copies that no other destination has, also if they weren't read yet. Found ones count if they were written while
   * it was in use, because this installation has probably taken them. `isLocal`: the local archive was last seen intact.
   * @param ignoredIds other destinations whose copies don't count.
   */
  async function listOnlyCopies(destinationId: string, ignoredIds: readonly string[] = []) {
    const rows = await prisma.$queryRaw<
      { objectName: string; snapshotId: string; awayAt: unknown; state: string }[]
    >`
      SELECT "objectName", "snapshotId", "s"."awayAt", "s"."state"
      FROM "Copy" AS "c" JOIN "Snapshot" AS "s" ON "s"."id" = "snapshotId"
      WHERE "destinationId" = ${destinationId}
        AND (NOT "c"."isFound" OR ("c"."id" = "destinationId" || '/' || "s"."id"
          AND "c"."takenAt" > (SELECT "createdAt" FROM "Destination" WHERE "id" = "c"."destinationId")))
        AND "c"."state" IN ('good', 'waiting', 'copying', 'unreadable') AND "c"."copiedAt" IS NOT NULL
        AND NOT EXISTS (SELECT 1 FROM "Copy" AS "o" JOIN "Destination" AS "d" ON "d"."id" = "o"."destinationId"
          WHERE "o"."snapshotId" = "s"."id" AND "o"."state" = 'good' AND NOT "o"."isFound" AND "d"."heldFor" IS NULL
            AND ${[destinationId, ...ignoredIds].join(" ")} NOT LIKE '%' || "o"."destinationId" || '%')`;
    return rows.map(({ objectName, snapshotId, awayAt, state }) => ({
      objectName,
      snapshotId,
      isLocal: awayAt === null && state !== "corrupt",
    }));
  }

  return {
    /** A few copies that should be in a destination, to recognize it. A rule there may have deleted new or old ones. */
    async listSampleCopies(destinationId: string) {
      const where = { destinationId, state: { in: ["good", "waiting"] }, copiedAt: { not: null } } as const;
      const newest = await prisma.copy.findMany({ where, orderBy: newestCopiesFirst, take: 3 });
      return [...newest, ...(await prisma.copy.findMany({ where, orderBy: { takenAt: "asc" }, take: 2 }))];
    },
    /**
     * Call it after the location of a destination was changed or confirmed: its copies only count again after they were
     * read. After a move, those of deleted snapshots are forgotten, unless the new location has them.
     */
    async markAllUnverified(destinationId: string, { isMoved }: { isMoved: boolean }, tx: Tx): Promise<void> {
      const where = { destinationId, state: { not: "expired" } } as const;
      const unverifiedFields = {
        state: "waiting",
        attempts: 0,
        nextTryAt: null,
        checkedAt: null,
        text: null,
      } as const;
      const data = {
        ...unverifiedFields,
        lockedUntil: null,
        isLockFinal: false,
        ...(isMoved && { version: null }),
      };
      await tx.copy.updateMany({ where: { ...where, leftAt: null }, data });
      if (isMoved)
        await tx.copy.updateMany({
          where: { ...where, isFound: false, NOT: { leftAt: null } },
          data: { ...data, copiedAt: null },
        });
    },
    /** The number of snapshots with one of Snapkeep's names that were found in a destination, and aren't accepted. */
    async countUnacceptedSnapshots(destinationId: string): Promise<number> {
      // SQLite uses no index for IS NOT NULL.
      const [row] = await prisma.$queryRaw<{ count: bigint }[]>`
        SELECT COUNT(*) AS "count" FROM "Snapshot" AS "s" WHERE "foundIn" >= ''
          AND EXISTS (SELECT 1 FROM "Copy" WHERE "id" = CAST(${destinationId} AS TEXT) || '/' || "s"."id")`;
      return Number(row?.count ?? 0n);
    },
    /** Makes the found snapshots Snapkeep's own, with their copies in all destinations. @returns how many there were. */
    async acceptFoundSnapshots(destinationId: string, tx: Tx): Promise<number> {
      const count = await tx.$executeRaw`
        UPDATE "Snapshot" AS "s" SET "foundIn" = NULL WHERE "foundIn" IS NOT NULL
          AND EXISTS (SELECT 1 FROM "Copy" WHERE "id" = CAST(${destinationId} AS TEXT) || '/' || "s"."id")`;
      await tx.$executeRaw`
        UPDATE "Copy" AS "c" SET "isFound" = FALSE, "startedAt" = "s"."startedAt", "seenAt" = "s"."seenAt"
        FROM "Snapshot" AS "s" WHERE "c"."isFound" AND "s"."id" = "c"."snapshotId" AND "s"."foundIn" IS NULL
          AND "c"."id" = "c"."destinationId" || '/' || "s"."id"`;
      return count;
    },
    listOnlyCopies,
    /** Unlike those, these include the copies of deleted snapshots and all found ones, which prevent no removal. */
    async readSoleCopies(destinationId: string, latestMax: number) {
      const rows = await prisma.$queryRaw<{ id: string }[]>`
        SELECT MIN("id") AS "id" FROM "Copy" AS "c"
        WHERE "destinationId" = ${destinationId} AND "state" IN ('good', 'unreadable')
          AND NOT EXISTS (SELECT 1 FROM "Snapshot" AS "s"
            WHERE "s"."id" = "c"."snapshotId" AND "s"."awayAt" IS NULL AND "s"."state" <> 'corrupt')
          AND NOT EXISTS (SELECT 1 FROM "Copy" AS "o"
            WHERE "o"."snapshotId" = "c"."snapshotId" AND "o"."state" = 'good' AND "o"."destinationId" <> ${destinationId})
        GROUP BY "snapshotId" ORDER BY MAX("takenAt") DESC`;
      const latest = await prisma.copy.findMany({
        where: { id: { in: rows.slice(0, latestMax).map(({ id }) => id) } },
        select: { snapshotId: true, clusterId: true, clusterName: true, datacenter: true, takenAt: true },
        orderBy: { takenAt: "desc" },
      });
      return { count: rows.length, latest };
    },
    /**
     * Lets unencrypted copies wait to be replaced by encrypted ones. Each row keeps its file until then. Copies without
     * a local archive stay until they expire, and locked ones until they can be deleted.
     * @param seenAfter earlier copies stay, because another instance may need them and lacks the key.
     */
    queueEncryptedCopies: (destinationId: string, limits: EncryptionLimits, tx: Tx = prisma) =>
      tx.$executeRawUnsafe(
        `UPDATE "Copy" SET "state" = 'waiting', "nextTryAt" = NULL, "attempts" = 0
        WHERE "destinationId" = ? AND "state" IN ('good', 'unreadable') AND ${canBeEncryptedSql}`,
        destinationId,
        limits.now,
        limits.seenAfter,
      ),
    /** Whether a copy is one of those. */
    async canBeEncrypted(id: string, { now, seenAfter }: EncryptionLimits): Promise<boolean> {
      const sql = `SELECT "id" FROM "Copy" WHERE "id" = ? AND ${canBeEncryptedSql}`;
      return (await prisma.$queryRawUnsafe<unknown[]>(sql, id, now, seenAfter)).length > 0;
    },
  };
}
