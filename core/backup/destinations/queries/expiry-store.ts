import type { Database } from "#core/engine/db/index.ts";
import type { Datacenter } from "#core/kernel/operations/scope.ts";
import type { SeenClock } from "#core/kernel/time/clock.ts";
import { withCopyClocks } from "../expiry/copy-rules.ts";
import type { CopyState } from "../names.ts";
import { badCopyStatesSql, copyBatchSize } from "./copy-sql.ts";
import type { DestinationRecord } from "./destination-store.ts";
import {
  buildCopyDatacentersSql,
  buildRetainedCopiesSql,
  parseRetainedCopies,
} from "./retained-copies-sql.ts";

const notGoodSql = `'waiting', 'copying', ${badCopyStatesSql}`;

/** Reads the copies that retention judges, and records its deletions. */
export function createExpiryStore({ prisma, dialect }: Pick<Database, "prisma" | "dialect">) {
  /** The copies of a datacenter in a destination that its rules apply to. */
  async function listRetainedCopies(destinationId: string, dc: Datacenter, clock: SeenClock) {
    const params = [destinationId, dc.clusterId, dc.datacenter];
    const [row] = await prisma.$queryRawUnsafe<{ json: string }[]>(
      buildRetainedCopiesSql(dialect),
      ...params,
    );
    return withCopyClocks(parseRetainedCopies(row?.json ?? "[]", dc), {
      wallMs: clock.nowMs(),
      seenMs: clock.seenMs(),
    });
  }

  return {
    /** Forgets a copy, unless its snapshot is in the history. @returns whether it did. */
    removeIfSnapshotDeletedManually: async ({ id }: { id: string }): Promise<boolean> =>
      (await prisma.$executeRaw`DELETE FROM "Copy" WHERE "id" = ${id}
        AND NOT EXISTS (SELECT 1 FROM "Snapshot" WHERE "Snapshot"."id" = "Copy"."snapshotId")
        AND EXISTS (SELECT 1 FROM "Deletion" WHERE "Deletion"."id" = "Copy"."snapshotId" AND "isManual")`) >
      0,
    listRetainedCopies,
    /** The same for all datacenters. Each has its own history, so one is read at a time. */
    async *readRetainedCopiesByDatacenter(destinationId: string, clock: SeenClock) {
      for (const dc of await prisma.$queryRawUnsafe<Datacenter[]>(
        buildCopyDatacentersSql(dialect),
        destinationId,
      )) {
        const copies = await listRetainedCopies(destinationId, dc, clock);
        if (copies.length > 0) yield { ...dc, copies };
      }
    },
    /** Expired copies of deleted snapshots that no rules apply to: without a datacenter, or bad without separate rules. */
    listOutlivedCopies: ({ id, rulesJson }: DestinationRecord, seenBefore: Date, now: Date) =>
      // The inner query reads only indexes, and finds few.
      prisma.$queryRawUnsafe<{ id: string }[]>(
        `SELECT "id" FROM "Copy" WHERE "id" IN (
            SELECT "id" FROM "Copy" ${dialect.indexedBy("Copy_clusterId_datacenter_destinationId_idx")}
              WHERE ("clusterId" IS NULL OR "datacenter" IS NULL) AND "destinationId" = ?
            UNION SELECT "id" FROM "Copy" WHERE "destinationId" = ? AND "state" IN (${notGoodSql}) AND ${rulesJson === null})
          AND NOT "isFound" AND "leftSeenAt" <= ? AND "state" <> 'expired'
          AND ("lockedUntil" IS NULL OR "lockedUntil" <= ?) AND ("nextTryAt" IS NULL OR "nextTryAt" <= ?) LIMIT ${copyBatchSize}`,
        id,
        id,
        seenBefore,
        now,
        now,
      ),
    async changeStatesAndResetRetries(
      ids: readonly string[],
      from: CopyState,
      state: CopyState,
    ): Promise<void> {
      for (let at = 0; at < ids.length; at += copyBatchSize) {
        const where = { id: { in: ids.slice(at, at + copyBatchSize) }, state: from };
        await prisma.copy.updateMany({ where, data: { state, attempts: 0, nextTryAt: null } });
      }
    },
    /** Records that a copy was deleted while its snapshot exists, so that it isn't created again. */
    noteCopyDeleted: (id: string) =>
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
    listInterruptedDeletions: (destinationId: string, now: Date) =>
      prisma.copy.findMany({
        where: {
          destinationId,
          state: "expired",
          isFound: false,
          copiedAt: { not: null },
          OR: [{ lockedUntil: null }, { lockedUntil: { lte: now } }],
        },
        take: copyBatchSize,
      }),
    /** Removes the rows of copies that were deleted before their snapshots, once those are deleted, too. */
    removeExpired: (destinationId: string) =>
      prisma.copy.deleteMany({
        where: { destinationId, state: "expired", copiedAt: null, leftAt: { not: null } },
      }),
  };
}
