import { type Database, readSetting, writeSetting } from "#core/engine/db/index.ts";

const startKey = "copies.offHostRecordsSince";

/** When each snapshot first had a verified off-host copy. Reports need that long after the copy has expired. */
export function createOffHostRecordStore({ prisma }: Pick<Database, "prisma">) {
  return {
    /** Records the good copies in a destination that were verified since a time. A stale snapshot protects nothing. */
    recordCopies: (
      destinationId: string,
      { checkedSince, takenSince }: Record<"checkedSince" | "takenSince", Date>,
    ) =>
      prisma.$executeRawUnsafe(
        `INSERT INTO "OffHostRecord" ("id", "clusterId", "datacenter", "takenAt", "copiedAt")
        SELECT "snapshotId", MIN("clusterId"), MIN("datacenter"), MIN("takenAt"), MIN(COALESCE("copiedAt", "checkedAt")) FROM "Copy"
        WHERE "destinationId" = ? AND "state" = 'good' AND "checkedAt" >= ? AND NOT "isStale"
          AND "clusterId" IS NOT NULL AND "datacenter" IS NOT NULL
        GROUP BY "snapshotId" HAVING MIN("takenAt") >= ?
        ON CONFLICT ("id") DO UPDATE SET "copiedAt" = "excluded"."copiedAt"
          WHERE "excluded"."copiedAt" < "OffHostRecord"."copiedAt"`,
        destinationId,
        checkedSince,
        takenSince,
      ),
    removeTakenBefore: (at: Date) => prisma.offHostRecord.deleteMany({ where: { takenAt: { lt: at } } }),
    /** Since when a missing record means that there was no copy. null: no version with these records has run yet. */
    async readStartTime(): Promise<Date | null> {
      const text = await readSetting(prisma, startKey);
      return text === null ? null : new Date(text);
    },
    setStartTime: (at: Date) => writeSetting(prisma, startKey, at.toISOString()),
  };
}
export type OffHostRecordStore = ReturnType<typeof createOffHostRecordStore>;
