import type { Copy, Prisma } from "#core/engine/db/generated/client.ts";
import type { Database, Tx } from "#core/engine/db/index.ts";
import type { SeenClock } from "#core/kernel/clock.ts";
import { dayMs } from "#core/kernel/durations.ts";
import type { Datacenter } from "#core/kernel/permission.ts";
import { behind, type TimeCursor } from "#core/kernel/time-pages.ts";
import { type Reach, withinReach } from "#core/platform/access/contract.ts";
import { withClocks } from "./copy-rules.ts";
import { badCopiesSql, createCoverageStore } from "./coverage-store.ts";
import { createDestinationStore, type DestinationRecord } from "./destination-store.ts";
import { heldDatacentersSql, heldSql, toHeldCopy } from "./held-sql.ts";
import { badCopyStates, type CopyState, type ListedCopyState } from "./names.ts";

export type ListedCopy = CopyRecord & { state: ListedCopyState };
export type CopyRecord = Copy;
export type { DestinationRecord };
export type CopyStore = ReturnType<typeof createCopyStore>;

const newestFirst = [{ takenAt: "desc" as const }, { id: "desc" as const }];
const atOnce = 500;
const badSql = badCopyStates.map((state) => `'${state}'`).join(", ");
const notGoodSql = `'waiting', 'copying', ${badSql}`;
/** No copy waits longer than a day, so a later time was set by a wrong clock. */
const tooLate = (now: Date): Date => new Date(now.getTime() + 2 * dayMs);
const isDue = (now: Date) => [{ nextTryAt: { lte: now } }, { nextTryAt: { gt: tooLate(now) } }];

export function createCopyStore({ prisma, words }: Database) {
  /** The copies of a datacenter in a destination that its rules apply to. */
  async function heldIn(destinationId: string, { clusterId, datacenter }: Datacenter, clock: SeenClock) {
    const params = [destinationId, clusterId, datacenter];
    const found = await prisma.$queryRawUnsafe<{ json: string }[]>(heldSql(words), ...params);
    return withClocks(found.map(toHeldCopy), { wallMs: clock.nowMs(), seenMs: clock.seenMs() });
  }

  return {
    ...createCoverageStore({ prisma, words }),
    ...createDestinationStore({ prisma }),

    /** A few copies that should be in a destination, to recognize it. A rule there may have deleted new or old ones. */
    async samples(destinationId: string): Promise<Copy[]> {
      const where: Prisma.CopyWhereInput = {
        destinationId,
        state: { in: ["good", "waiting"] },
        copiedAt: { not: null },
      };
      const newest = await prisma.copy.findMany({ where, orderBy: newestFirst, take: 3 });
      return [...newest, ...(await prisma.copy.findMany({ where, orderBy: { takenAt: "asc" }, take: 2 }))];
    },
    /**
     * Call it after the location of a destination was changed or confirmed: its copies only count again after they were
     * read. After a move, those of deleted snapshots are forgotten, unless the new location has them.
     */
    async readAllAgain(destinationId: string, { isMoved }: { isMoved: boolean }, tx: Tx): Promise<void> {
      const where: Prisma.CopyWhereInput = { destinationId, state: { not: "expired" } };
      const unread = { state: "waiting", attempts: 0, nextTryAt: null, checkedAt: null, text: null } as const;
      const data = { ...unread, lockedUntil: null, isLockFinal: false, ...(isMoved && { version: null }) };
      await tx.copy.updateMany({ where: { ...where, leftAt: null }, data });
      if (isMoved)
        await tx.copy.updateMany({
          where: { ...where, isFound: false, NOT: { leftAt: null } },
          data: { ...data, copiedAt: null },
        });
    },
    /** The number of snapshots with one of Snapkeep's names that were found in a destination, and aren't accepted. */
    async unaccepted(destinationId: string): Promise<number> {
      // SQLite uses no index for IS NOT NULL.
      const [found] = await prisma.$queryRaw<{ count: bigint }[]>`
        SELECT COUNT(*) AS "count" FROM "Snapshot" AS "s" WHERE "foundIn" >= ''
          AND EXISTS (SELECT 1 FROM "Copy" WHERE "id" = CAST(${destinationId} AS TEXT) || '/' || "s"."id")`;
      return Number(found?.count ?? 0n);
    },
    /** Makes them Snapkeep's own, with their copies in all destinations. @returns how many there were. */
    async accept(destinationId: string, tx: Tx): Promise<number> {
      const count = await tx.$executeRaw`
        UPDATE "Snapshot" AS "s" SET "foundIn" = NULL WHERE "foundIn" IS NOT NULL
          AND EXISTS (SELECT 1 FROM "Copy" WHERE "id" = CAST(${destinationId} AS TEXT) || '/' || "s"."id")`;
      await tx.$executeRaw`
        UPDATE "Copy" AS "c" SET "isFound" = FALSE, "startedAt" = "s"."startedAt", "seenAt" = "s"."seenAt"
        FROM "Snapshot" AS "s" WHERE "c"."isFound" AND "s"."id" = "c"."snapshotId" AND "s"."foundIn" IS NULL
          AND "c"."id" = "c"."destinationId" || '/' || "s"."id"`;
      return count;
    },

    /**
     * Good snapshots that a destination should have but doesn't, newest first. Archives of other programs don't count
     * as copies, because they can be deleted at any time. New snapshots are recognized by both clocks: the system clock
     * may have been set back, and a crash loses up to a minute of the other.
     */
    missing: ({ id, clusterId, datacenter, since, createdAt }: DestinationRecord) =>
      prisma.$queryRaw<{ id: string }[]>`
        SELECT "id" FROM "Snapshot" AS "s" WHERE "state" IN ('verified', 'stale') AND "archiveSha256" IS NOT NULL AND "foundIn" IS NULL
          AND ("seenAt" >= ${since} OR "startedAt" >= ${createdAt})
          AND (CAST(${clusterId} AS TEXT) IS NULL OR "clusterId" = ${clusterId}) AND (CAST(${datacenter} AS TEXT) IS NULL OR "datacenter" = ${datacenter})
          AND NOT EXISTS (SELECT 1 FROM "Copy" WHERE "destinationId" = ${id} AND "snapshotId" = "s"."id" AND NOT "isFound")
        ORDER BY "takenAt" DESC LIMIT ${atOnce}`,
    /** Which of these snapshots a destination is for, and no destination has a good copy of. */
    async waitingForFirst(ids: readonly string[]): Promise<ReadonlySet<string>> {
      const found = await prisma.$queryRawUnsafe<{ id: string }[]>(
        `SELECT "s"."id" FROM "Snapshot" AS "s" WHERE "s"."id" IN (${words.texts("?")}) AND "s"."archiveSha256" IS NOT NULL
          AND NOT EXISTS (SELECT 1 FROM "Copy" AS "c" JOIN "Destination" AS "h" ON "h"."id" = "c"."destinationId"
            WHERE "c"."snapshotId" = "s"."id" AND "c"."state" = 'good' AND NOT "c"."isFound" AND "h"."heldFor" IS NULL)
          AND EXISTS (SELECT 1 FROM "Destination" AS "d" WHERE "d"."enabled"
            AND ("s"."seenAt" >= "d"."since" OR "s"."startedAt" >= "d"."createdAt")
            AND ("d"."clusterId" IS NULL OR "d"."clusterId" = "s"."clusterId")
            AND ("d"."datacenter" IS NULL OR "d"."datacenter" = "s"."datacenter")
            AND NOT EXISTS (SELECT 1 FROM "Copy" AS "e" WHERE "e"."snapshotId" = "s"."id"
              AND "e"."destinationId" = "d"."id" AND "e"."state" = 'expired'))`,
        JSON.stringify(ids),
      );
      return new Set(found.map(({ id }) => id));
    },
    /** Damaged archives that a good copy could mend. */
    mendable: () =>
      prisma.$queryRaw<{ id: string }[]>`
        SELECT "id" FROM "Snapshot" WHERE "state" = 'corrupt'
          AND EXISTS (SELECT 1 FROM "Copy" WHERE "snapshotId" = "Snapshot"."id" AND "state" = 'good') LIMIT ${atOnce}`,
    /** Copies whose snapshot is no longer here. */
    left: () =>
      prisma.$queryRaw<{ id: string }[]>`
        SELECT "id" FROM "Copy" WHERE "leftAt" IS NULL
          AND NOT EXISTS (SELECT 1 FROM "Snapshot" WHERE "Snapshot"."id" = "Copy"."snapshotId") LIMIT ${atOnce}`,

    async create(rows: Prisma.CopyCreateManyInput[]): Promise<void> {
      const where = { id: { in: rows.map(({ snapshotId }) => snapshotId) } };
      const came = await prisma.snapshot.findMany({
        where,
        select: { id: true, startedAt: true, seenAt: true },
      });
      const times = new Map(came.map(({ id, ...its }) => [id, its]));
      await prisma.copy.createMany({ data: rows.map((row) => ({ ...row, ...times.get(row.snapshotId) })) });
    },
    find: (id: string) => prisma.copy.findUnique({ where: { id } }),
    /** A new text also replaces the destination's own message. */
    update: (id: string, data: Prisma.CopyUncheckedUpdateInput) =>
      prisma.copy.update({ where: { id }, data: data.text === undefined ? data : { said: null, ...data } }),
    /** Only if the row still has the state with which it was read. @returns whether it was changed. */
    async updateIf({ id, state }: Pick<Copy, "id" | "state">, data: Prisma.CopyUpdateManyMutationInput) {
      return (await prisma.copy.updateMany({ where: { id, state }, data })).count > 0;
    },
    remove: (id: string) => prisma.copy.deleteMany({ where: { id } }),
    /** After an interruption, copies in progress start again. */
    resumeInterrupted: () =>
      prisma.copy.updateMany({ where: { state: "copying" }, data: { state: "waiting" } }),
    nextWaiting: (destinationId: string, now: Date) =>
      prisma.copy.findFirst({
        where: { destinationId, state: "waiting", OR: [{ nextTryAt: null }, ...isDue(now)] },
        orderBy: newestFirst,
      }),
    /** The next copy to verify: a good one after its interval, or else a bad one that can't be replaced from here. */
    async longestUnread(destinationId: string, before: Date, now: Date): Promise<Copy | null> {
      const isDueSql = `("nextTryAt" <= ? OR "nextTryAt" > ?)`;
      const due = [now, tooLate(now)];
      /** Reads only an index, in its order, because usually no copy is due. */
      const oldest = async (condition: string, ...params: Date[]) => {
        const [found] = await prisma.$queryRawUnsafe<{ id: string }[]>(
          `SELECT "id" FROM "Copy" ${words.indexedBy("Copy_counts_idx")} WHERE "destinationId" = ? AND ${condition}
            ORDER BY "checkedAt" NULLS FIRST LIMIT 1`,
          ...[destinationId, ...params],
        );
        return found === undefined ? null : prisma.copy.findUnique({ where: { id: found.id } });
      };
      const isOld = `"nextTryAt" IS NULL AND ("checkedAt" < ? OR "checkedAt" > ?)`;
      return (
        (await oldest(`"state" = 'good' AND (${isOld} OR ${isDueSql})`, before, now, ...due)) ??
        oldest(`"state" IN (${badSql}) AND ${isDueSql}`, ...due)
      );
    },
    /** Copies whose local archive may be removed, oldest first. */
    async givable(destinationId: string, takenBefore: Date, fetchedBefore: Date): Promise<Copy[]> {
      const found = await prisma.$queryRawUnsafe<{ id: string }[]>(
        `SELECT "Copy"."id" FROM "Snapshot" AS "s" CROSS JOIN "Copy"
        WHERE "s"."id" IN (SELECT "id" FROM "Snapshot" WHERE "foundIn" = ?
            UNION SELECT "id" FROM "Snapshot" WHERE "takenAt" < ?)
          AND "s"."id" = "snapshotId" AND ${words.unindexed('"destinationId"')} = ? AND "Copy"."state" = 'good' AND "s"."state" IN ('verified', 'stale')
          AND "s"."awayAt" IS NULL AND NOT "s"."pinned"
          AND CASE WHEN "isFound" THEN "s"."foundIn" = "destinationId" AND "Copy"."id" <> "destinationId" || '/' || "s"."id"
            ELSE "s"."takenAt" < ? END
          AND ("s"."fetchedAt" IS NULL OR "s"."fetchedAt" < ?)
          AND "s"."id" IS DISTINCT FROM (SELECT "id" FROM "Snapshot" AS "n" WHERE "n"."clusterId" IS NOT DISTINCT FROM "s"."clusterId"
            AND "n"."datacenter" IS NOT DISTINCT FROM "s"."datacenter" AND "n"."state" = 'verified'
            AND "n"."foundIn" IS NOT DISTINCT FROM "s"."foundIn" ORDER BY "takenAt" DESC, "id" DESC LIMIT 1)
        ORDER BY "s"."takenAt" LIMIT ${atOnce}`,
        ...[destinationId, takenBefore, destinationId, takenBefore, fetchedBefore],
      );
      const rows = await prisma.copy.findMany({ where: { id: { in: found.map(({ id }) => id) } } });
      return rows.sort((a, b) => a.takenAt.getTime() - b.takenAt.getTime());
    },
    /**
     * Archives that exist only as copies although they are pinned, or although this destination no longer allows
     * removing local archives. The latter only if they went away after a time.
     */
    returning: (destinationId: string, removedAfter: Date) =>
      prisma.$queryRaw<{ id: string }[]>`
        SELECT "s"."id" FROM "Snapshot" AS "s" CROSS JOIN "Copy" AS "c"
        WHERE "s"."id" = "snapshotId" AND "destinationId" = ${destinationId} AND "c"."state" = 'good' AND "s"."awayAt" IS NOT NULL
          AND ("s"."pinned" OR ("s"."foundIn" IS NULL AND "s"."awayAt" > ${removedAfter} AND NOT EXISTS (
            SELECT 1 FROM "Copy" AS "o" JOIN "Destination" AS "d" ON "d"."id" = "o"."destinationId"
            WHERE "o"."snapshotId" = "s"."id" AND "o"."state" = 'good' AND "d"."giveUpDays" IS NOT NULL AND "d"."enabled")))
        ORDER BY "s"."takenAt" DESC LIMIT ${atOnce}`,
    /**
     * The names of the archives that exist only in this destination, also if they weren't read yet. Found ones count if
     * they were written while it was in use, because this installation has probably taken them.
     */
    async onlyThere(destinationId: string): Promise<string[]> {
      const found = await prisma.$queryRaw<{ objectName: string }[]>`
        SELECT "objectName" FROM "Copy" AS "c" JOIN "Snapshot" AS "s" ON "s"."id" = "snapshotId"
        WHERE "destinationId" = ${destinationId} AND "s"."awayAt" IS NOT NULL
          AND (NOT "c"."isFound" OR ("c"."id" = "destinationId" || '/' || "s"."id"
            AND "c"."takenAt" > (SELECT "createdAt" FROM "Destination" WHERE "id" = "c"."destinationId")))
          AND "c"."state" IN ('good', 'waiting', 'copying', 'unreadable') AND "c"."copiedAt" IS NOT NULL
          AND NOT EXISTS (SELECT 1 FROM "Copy" AS "o" JOIN "Destination" AS "d" ON "d"."id" = "o"."destinationId"
            WHERE "o"."snapshotId" = "s"."id" AND "o"."state" = 'good' AND NOT "o"."isFound" AND "d"."heldFor" IS NULL
              AND "o"."destinationId" <> ${destinationId})`;
      return found.map(({ objectName }) => objectName);
    },
    /** Expired copies of deleted snapshots that no rules apply to: without a datacenter, or bad without separate rules. */
    outlived: ({ id, rulesJson }: DestinationRecord, seenBefore: Date, now: Date) =>
      // The inner query reads only indexes, and finds few.
      prisma.$queryRawUnsafe<{ id: string }[]>(
        `SELECT "id" FROM "Copy" WHERE "id" IN (
            SELECT "id" FROM "Copy" ${words.indexedBy("Copy_clusterId_datacenter_destinationId_idx")}
              WHERE ("clusterId" IS NULL OR "datacenter" IS NULL) AND "destinationId" = ?
            UNION SELECT "id" FROM "Copy" WHERE "destinationId" = ? AND "state" IN (${notGoodSql}) AND ${rulesJson === null})
          AND NOT "isFound" AND "leftSeenAt" <= ? AND "state" <> 'expired'
          AND ("lockedUntil" IS NULL OR "lockedUntil" <= ?) AND ("nextTryAt" IS NULL OR "nextTryAt" <= ?) LIMIT ${atOnce}`,
        ...[id, id, seenBefore, now, now],
      ),
    heldIn,
    /** The same for all datacenters. Each has its own history, so one is read at a time. */
    async *held(destinationId: string, clock: SeenClock) {
      for (const dc of await prisma.$queryRawUnsafe<Datacenter[]>(heldDatacentersSql(words), destinationId)) {
        const copies = await heldIn(destinationId, dc, clock);
        if (copies.length > 0) yield { ...dc, copies };
      }
    },
    async setStates(ids: readonly string[], from: CopyState, state: CopyState): Promise<void> {
      for (let at = 0; at < ids.length; at += atOnce) {
        const where = { id: { in: ids.slice(at, at + atOnce) }, state: from };
        await prisma.copy.updateMany({ where, data: { state, attempts: 0, nextTryAt: null } });
      }
    },
    /** Records that a copy was deleted while its snapshot exists, so that it isn't created again. */
    noteGone: (id: string) =>
      prisma.copy.update({
        where: { id },
        data: {
          copiedAt: null,
          checkedAt: null,
          version: null,
          lockedUntil: null,
          isLockFinal: false,
          text: null,
          said: null,
        },
      }),
    /** Copies marked as deleted that may still exist because of an interruption. */
    halfDeleted: (destinationId: string, now: Date) =>
      prisma.copy.findMany({
        where: {
          destinationId,
          state: "expired",
          isFound: false,
          copiedAt: { not: null },
          OR: [{ lockedUntil: null }, { lockedUntil: { lte: now } }],
        },
        take: atOnce,
      }),
    /** Rows of copies that went before their snapshots did. */
    removeExpired: (destinationId: string) =>
      prisma.copy.deleteMany({
        where: { destinationId, state: "expired", copiedAt: null, leftAt: { not: null } },
      }),
    /**
     * Replaces unencrypted copies by encrypted ones. Copies without a local archive stay until they expire, and locked
     * ones until they can be deleted.
     * @param seenAfter earlier copies stay, because another instance may need them and lacks the key.
     */
    encryptAll: (
      destinationId: string,
      { now, seenAfter }: { now: Date; seenAfter: Date },
      tx: Tx = prisma,
    ) =>
      tx.$executeRaw`
        UPDATE "Copy" SET "objectName" = "objectName" || '.age', "nextTryAt" = NULL, "attempts" = 0,
          "state" = CASE "state" WHEN 'expired' THEN 'expired' ELSE 'waiting' END,
          "copiedAt" = CASE "state" WHEN 'expired' THEN "copiedAt" END
        WHERE "destinationId" = ${destinationId} AND "objectName" NOT LIKE '%.age' AND NOT "isFound"
          AND ("lockedUntil" IS NULL OR "lockedUntil" <= ${now}) AND COALESCE("seenAt", "takenAt") > ${seenAfter}
          AND EXISTS (SELECT 1 FROM "Snapshot" AS "s" WHERE "s"."id" = "Copy"."snapshotId" AND "s"."awayAt" IS NULL AND "s"."state" <> 'corrupt')`,
    of: (snapshotId: string) => prisma.copy.findMany({ where: { snapshotId } }),
    /** Missing and damaged copies of good snapshots wait to be written again. */
    async replaceBad(): Promise<void> {
      const found = await prisma.$queryRaw<{ id: string }[]>`
        SELECT "c"."id" FROM "Copy" AS "c" CROSS JOIN "Snapshot" AS "s"
        WHERE "c"."destinationId" IN (SELECT "id" FROM "Destination") AND "c"."state" IN ('damaged', 'gone')
          AND "s"."id" = "c"."snapshotId"
          AND NOT "c"."isFound" AND "s"."state" IN ('verified', 'stale') LIMIT ${atOnce}`;
      if (found.length === 0) return;
      const where = { id: { in: found.map(({ id }) => id) } };
      await prisma.copy.updateMany({
        where,
        data: { state: "waiting", attempts: 0, nextTryAt: null, copiedAt: null },
      });
    },
    counts: (destinationId: string) =>
      prisma.copy.groupBy({
        by: ["state"],
        where: { destinationId },
        _count: true,
        _sum: { bytes: true },
        _min: { checkedAt: true },
        _max: { copiedAt: true, lockedUntil: true },
      }),
    newestFault: (destinationId: string) =>
      prisma.copy.findFirst({
        where: {
          destinationId,
          NOT: { text: null },
          state: { in: ["waiting", "copying", "expired", ...badCopyStates] },
        },
        orderBy: newestFirst,
        select: { text: true, said: true },
      }),
    /** Bad copies, and those that should have been written before a time. Asking for older snapshots starts it again. */
    late: (before: Date) =>
      prisma.$queryRawUnsafe<Pick<Copy, "clusterId" | "datacenter" | "destinationId" | "state" | "text">[]>(
        `SELECT "c"."clusterId", "c"."datacenter", "destinationId", "state", "text"
        ${badCopiesSql(
          words,
          `("copiedAt" IS NULL OR "attempts" > 0) AND COALESCE("startedAt", "takenAt") < ?
          AND "updatedAt" < ? AND COALESCE("placedAt", "updatedAt") < ?`,
        )} LIMIT ${atOnce}`,
        before,
        before,
        before,
      ),
    /** Copies whose lock could not be extended and ends before a time. */
    unlocked: (before: Date) =>
      prisma.copy.findMany({
        where: {
          state: "good",
          attempts: { gt: 0 },
          OR: [{ lockedUntil: null }, { lockedUntil: { lt: before } }],
        },
        select: { clusterId: true, datacenter: true, text: true },
        orderBy: { attempts: "desc" },
        take: atOnce,
      }),
    /** Locks that couldn't be extended are no longer needed. */
    async forgetLocks(destinationId: string): Promise<void> {
      // Few copies have failed attempts, so only their index is used.
      const failed = await prisma.$queryRawUnsafe<{ id: string }[]>(
        `SELECT "id" FROM "Copy" ${words.indexedBy("Copy_attempts_idx")}
          WHERE "attempts" > 0 AND "destinationId" = ? AND "state" = 'good' LIMIT 1`,
        destinationId,
      );
      if (failed.length === 0) return;
      await prisma.copy.updateMany({
        where: { destinationId, state: "good", attempts: { gt: 0 } },
        data: { attempts: 0, text: null, said: null },
      });
    },
    async page(where: Prisma.CopyWhereInput, before: TimeCursor | null, limit: number, reach: Reach) {
      const found = await prisma.copy.findMany({
        where: {
          AND: [where, { NOT: { state: "expired" } }, behind("takenAt", before), withinReach(reach)],
        },
        orderBy: newestFirst,
        take: limit + 1,
      });
      return found.filter((row): row is ListedCopy => row.state !== "expired");
    },
  };
}
