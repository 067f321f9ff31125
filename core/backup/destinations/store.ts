import type { Copy, Prisma } from "#core/engine/db/generated/client.ts";
import type { Database } from "#core/engine/db/index.ts";
import { type TimeCursor, toCursorFilter } from "#core/kernel/operations/time-pages.ts";
import { type Reach, toReachFilter } from "#core/platform/access/contract.ts";
import { badCopyStates, type ListedCopyState } from "./names.ts";
import { copyBatchSize, newestCopiesFirst } from "./queries/copy-sql.ts";
import { buildBadCopiesSql, createCopyCoverageStore } from "./queries/coverage-store.ts";
import { createDestinationStore, type DestinationRecord } from "./queries/destination-store.ts";
import { createExpiryStore } from "./queries/expiry-store.ts";
import { createLocationStore } from "./queries/location-store.ts";
import { createWorkStore } from "./queries/work-store.ts";

export type ListedCopy = CopyRecord & { state: ListedCopyState };
export type CopyRecord = Copy;
export type { DestinationRecord };
export type CopyStore = ReturnType<typeof createCopyStore>;

export function createCopyStore({ prisma, dialect }: Database) {
  return {
    ...createCopyCoverageStore({ prisma, dialect }),
    ...createDestinationStore({ prisma }),
    ...createExpiryStore({ prisma, dialect }),
    ...createLocationStore({ prisma }),
    ...createWorkStore({ prisma, dialect }),

    /**
     * If `snapkeep import` adds a snapshot while its copy is being found, the copy has a row already. That row becomes
     * Snapkeep's own, as if the import had come first.
     */
    async create(rows: Prisma.CopyCreateManyInput[]): Promise<void> {
      const where = { id: { in: rows.map(({ snapshotId }) => snapshotId) } };
      const snapshotTimes = await prisma.snapshot.findMany({
        where,
        select: { id: true, startedAt: true, seenAt: true },
      });
      const times = new Map(snapshotTimes.map(({ id, ...arrivalTimes }) => [id, arrivalTimes]));
      const foundRows = await prisma.copy.findMany({
        where: { id: { in: rows.map(({ id }) => id) }, isFound: true },
        select: { id: true, snapshotId: true },
      });
      for (const { id, snapshotId } of foundRows)
        await prisma.copy.update({ where: { id }, data: { isFound: false, ...times.get(snapshotId) } });
      const newRows = rows.filter((row) => !foundRows.some(({ id }) => id === row.id));
      await prisma.copy.createMany({
        data: newRows.map((row) => ({ ...row, ...times.get(row.snapshotId) })),
      });
    },
    find: (id: string) => prisma.copy.findUnique({ where: { id } }),
    /** A new text also replaces the destination's own message. */
    update: (id: string, data: Prisma.CopyUncheckedUpdateInput) =>
      prisma.copy.update({ where: { id }, data: data.text === undefined ? data : { said: null, ...data } }),
    /** Only if the row still has the state with which it was read. @returns whether it was changed. */
    async updateIfStateUnchanged(
      { id, state }: Pick<Copy, "id" | "state">,
      data: Prisma.CopyUpdateManyMutationInput,
    ) {
      return (await prisma.copy.updateMany({ where: { id, state }, data })).count > 0;
    },
    remove: (id: string) => prisma.copy.deleteMany({ where: { id } }),
    listBySnapshot: (snapshotId: string) => prisma.copy.findMany({ where: { snapshotId } }),
    countByState: (destinationId: string) =>
      prisma.copy.groupBy({
        by: ["state"],
        where: { destinationId },
        _count: true,
        _sum: { bytes: true },
        _min: { checkedAt: true },
        _max: { copiedAt: true, lockedUntil: true },
      }),
    findLatestFault: (destinationId: string) =>
      prisma.copy.findFirst({
        where: {
          destinationId,
          NOT: { text: null },
          state: { in: ["waiting", "copying", "expired", ...badCopyStates] },
        },
        orderBy: newestCopiesFirst,
        select: { text: true, said: true },
      }),
    /**
     * Bad copies, and those that should have been written before a time. A request to copy older snapshots restarts that
     * time.
     */
    listLateCopies: (before: Date) =>
      prisma.$queryRawUnsafe<
        (Pick<Copy, "clusterId" | "datacenter" | "destinationId" | "state" | "text"> & {
          lostSnapshotId: string | null;
        })[]
      >(
        `SELECT "c"."clusterId", "c"."datacenter", "destinationId", "state", "text",
          (SELECT "s"."id" FROM "Snapshot" AS "s" WHERE "s"."id" = "c"."snapshotId" AND "s"."state" = 'corrupt'
            AND NOT EXISTS (SELECT 1 FROM "Copy" AS "o" WHERE "o"."snapshotId" = "s"."id" AND "o"."state" = 'good')) AS "lostSnapshotId"
        ${buildBadCopiesSql(
          dialect,
          `("copiedAt" IS NULL OR "attempts" > 0) AND COALESCE("startedAt", "takenAt") < ?
          AND "updatedAt" < ? AND COALESCE("placedAt", "updatedAt") < ?`,
        )} LIMIT ${copyBatchSize}`,
        before,
        before,
        before,
      ),
    /** Copies whose lock could not be extended and ends before a time. */
    listFailedLocks: (before: Date) =>
      prisma.copy.findMany({
        where: {
          state: "good",
          attempts: { gt: 0 },
          OR: [{ lockedUntil: null }, { lockedUntil: { lt: before } }],
        },
        select: { clusterId: true, datacenter: true, text: true },
        orderBy: { attempts: "desc" },
        take: copyBatchSize,
      }),
    /** Clears the failures to extend locks, when the destination no longer needs them. */
    async clearLockFailures(destinationId: string): Promise<void> {
      // Few copies have failed attempts, so only their index is used.
      const failedCopies = await prisma.$queryRawUnsafe<{ id: string }[]>(
        `SELECT "id" FROM "Copy" ${dialect.indexedBy("Copy_attempts_idx")}
          WHERE "attempts" > 0 AND "destinationId" = ? AND "state" = 'good' LIMIT 1`,
        destinationId,
      );
      if (failedCopies.length === 0) return;
      await prisma.copy.updateMany({
        where: { destinationId, state: "good", attempts: { gt: 0 } },
        data: { attempts: 0, text: null, said: null },
      });
    },
    async listPage(where: Prisma.CopyWhereInput, before: TimeCursor | null, limit: number, reach: Reach) {
      const rows = await prisma.copy.findMany({
        where: {
          AND: [
            where,
            { NOT: { state: "expired" } },
            toCursorFilter("takenAt", before),
            toReachFilter(reach),
          ],
        },
        orderBy: newestCopiesFirst,
        take: limit + 1,
      });
      return rows.filter((row): row is ListedCopy => row.state !== "expired");
    },
  };
}
