import type { Copy, Destination } from "#core/engine/db/generated/client.ts";
import type { Database } from "#core/engine/db/index.ts";
import { hourMs } from "#core/kernel/time/durations.ts";

/** The settings used for reading a copy. If they change, the result is no longer valid. */
export type CopyReadSettings = Pick<Destination, "id" | "sealedConfig" | "sealedKeys">;
export type DeletionCopyRow = Copy;
export type CopyToDelete = Pick<Copy, "id" | "snapshotId" | "state" | "objectName" | "sha256" | "version">;

/** For destination "d": the settings haven't changed since a copy was read there. */
const hasSameSettingsSql = `"d"."heldFor" IS NULL AND "d"."sealedConfig" = ? AND "d"."sealedKeys" IS NOT DISTINCT FROM ?`;
const listedStates = ["verified", "stale", "corrupt"] as const;

/**
 * Each statement contains the conditions for its change, because a separate check could be outdated by the time of the
 * deletion.
 */
export function createDeletionStore({ prisma, transaction }: Database) {
  const updateOneRow = async (text: string, ...values: unknown[]): Promise<boolean> =>
    (await prisma.$executeRawUnsafe(text, ...values)) === 1;
  /** Marks one of Snapkeep's own copies as deleted, unless its state has changed. */
  const claimCopyIf = (copy: CopyToDelete, conditionSql: string, ...values: unknown[]): Promise<boolean> =>
    updateOneRow(
      `UPDATE "Copy" AS "c" SET "state" = 'expired' WHERE "id" = ? AND "state" = ? AND NOT "isFound"
        AND (${conditionSql})`,
      copy.id,
      copy.state,
      ...values,
    );

  return {
    findSnapshot: (id: string) =>
      prisma.snapshot.findUnique({
        where: { id },
        select: { id: true, state: true, awayAt: true, archiveSha256: true },
      }),
    /** Replaces the snapshot's row by the record of its deletion. */
    removeSnapshot: (id: string, at: Date, isManual: boolean): Promise<void> =>
      transaction(async (tx) => {
        const unloadable = { id, loadProblemJson: { contains: '"isCertain":true' } };
        const facts = { at, isManual, isUnloadable: (await tx.snapshot.count({ where: unloadable })) > 0 };
        const { count } = await tx.snapshot.deleteMany({ where: { id, state: "deleting" } });
        if (count > 0) await tx.deletion.upsert({ where: { id }, create: { id, ...facts }, update: facts });
      }),
    /** When a snapshot was deleted. Null: it wasn't, or it is in the history again. */
    async findDeletionTime(id: string): Promise<Date | null> {
      const deletion = await prisma.deletion.findUnique({ where: { id } });
      return deletion === null || (await prisma.snapshot.count({ where: { id } })) > 0 ? null : deletion.at;
    },
    /** Whether the history contains an archive with this ID. */
    isListed: async (id: string): Promise<boolean> =>
      (await prisma.snapshot.count({ where: { id, state: { in: listedStates } } })) > 0,

    /**
     * Records that an archive exists only as this copy. Copies managed by another program are only accepted for that
     * program's own archives.
     */
    markRemoteOnly: (copyId: string, location: CopyReadSettings, now: Date): Promise<boolean> =>
      updateOneRow(
        `UPDATE "Snapshot" AS "s" SET "awayAt" = ? WHERE "awayAt" IS NULL AND "state" IN ('verified', 'stale') AND NOT "pinned"
          AND EXISTS (SELECT 1 FROM "Copy" AS "c" JOIN "Destination" AS "d" ON "d"."id" = "c"."destinationId"
            WHERE "c"."id" = ? AND "c"."snapshotId" = "s"."id" AND "c"."state" = 'good'
              AND (NOT "c"."isFound" OR "s"."foundIn" = "d"."id") AND ${hasSameSettingsSql})`,
        now,
        copyId,
        location.sealedConfig,
        location.sealedKeys,
      ),
    markLocal: (id: string) => prisma.snapshot.updateMany({ where: { id }, data: { awayAt: null } }),

    /** Marks a copy as deleted whose snapshot a user or a rule has deleted. */
    claimCopyOfDeletedSnapshot: (copy: CopyToDelete): Promise<boolean> =>
      claimCopyIf(
        copy,
        `NOT EXISTS (SELECT 1 FROM "Snapshot" WHERE "id" = "c"."snapshotId")
          AND EXISTS (SELECT 1 FROM "Destination" WHERE "id" = "c"."destinationId" AND "heldFor" IS NULL)`,
      ),
    /** Marks a copy as deleted whose archive is here, and was read a moment ago. */
    claimIfArchiveIsLocal: (copy: CopyToDelete): Promise<boolean> =>
      claimCopyIf(
        copy,
        `EXISTS (SELECT 1 FROM "Snapshot" AS "s" WHERE "s"."id" = "c"."snapshotId" AND "s"."state" IN ('verified', 'stale')
            AND "s"."awayAt" IS NULL AND NOT "s"."pinned")
          AND EXISTS (SELECT 1 FROM "Destination" WHERE "id" = "c"."destinationId" AND "heldFor" IS NULL)`,
      ),
    /** Marks a copy as deleted if another one exists that was read completely. */
    claimIfOtherCopyIsGood: (
      copy: CopyToDelete,
      otherId: string,
      location: CopyReadSettings,
    ): Promise<boolean> =>
      claimCopyIf(
        copy,
        `NOT EXISTS (SELECT 1 FROM "Snapshot" AS "s" WHERE "s"."id" = "c"."snapshotId" AND "s"."pinned")
          AND EXISTS (SELECT 1 FROM "Copy" AS "o" JOIN "Destination" AS "d" ON "d"."id" = "o"."destinationId"
            WHERE "o"."id" = ? AND "o"."id" <> "c"."id" AND "o"."snapshotId" = "c"."snapshotId" AND "o"."state" = 'good'
              AND NOT "o"."isFound" AND ${hasSameSettingsSql})
          AND EXISTS (SELECT 1 FROM "Destination" WHERE "id" = "c"."destinationId" AND "heldFor" IS NULL)`,
        otherId,
        location.sealedConfig,
        location.sealedKeys,
      ),
    /** Marks the copy of a deleted snapshot as deleted if another one in its destination was read completely. */
    claimIfCopyOfSameHourIsGood: (
      copy: CopyToDelete,
      otherId: string,
      location: CopyReadSettings,
    ): Promise<boolean> =>
      claimCopyIf(
        copy,
        `NOT EXISTS (SELECT 1 FROM "Snapshot" WHERE "id" = "c"."snapshotId")
          AND EXISTS (SELECT 1 FROM "Copy" AS "o" JOIN "Destination" AS "d" ON "d"."id" = "o"."destinationId"
            WHERE "o"."id" = ? AND "o"."state" = 'good' AND "d"."rulesJson" IS NULL AND ${hasSameSettingsSql})`,
        otherId,
        location.sealedConfig,
        location.sealedKeys,
      ),
    /** The destination's other good copies of snapshots that Snapkeep took in that datacenter and hour, newest first. */
    async listGoodCopiesOfSameHour({ id, destinationId, clusterId, datacenter, takenAt }: Copy) {
      const startMs = Math.floor(takenAt.getTime() / hourMs) * hourMs;
      const hour = { gte: new Date(startMs), lt: new Date(startMs + hourMs) };
      const copies = await prisma.copy.findMany({
        where: {
          destinationId,
          clusterId,
          datacenter,
          takenAt: hour,
          state: "good",
          isFound: false,
          isStale: false,
          NOT: { id },
        },
        orderBy: [{ takenAt: "desc" }, { id: "desc" }],
      });
      // An upload arrived after it was taken.
      return copies.filter((other) => other.startedAt === null || other.startedAt <= other.takenAt);
    },
    /** Snapkeep's other copies of the same snapshot. */
    listOtherGoodCopies: ({ id, snapshotId }: CopyToDelete) =>
      prisma.copy.findMany({ where: { snapshotId, state: "good", isFound: false, NOT: { id } } }),
    async setCopyVersion(id: string, version: string): Promise<void> {
      await prisma.copy.update({ where: { id }, data: { version } });
    },
    isClaimed: async (id: string): Promise<boolean> =>
      (await prisma.copy.count({ where: { id, state: "expired" } })) > 0,
  };
}
