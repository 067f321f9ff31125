import { countRowAsBookkeeping, type Database, type Tx } from "#core/engine/db/index.ts";
import { type Datacenter, pickScope } from "#core/kernel/operations/scope.ts";
import type { SafeguardName } from "./names.ts";

type SafeguardRecord = Awaited<ReturnType<Tx["safeguardRecord"]["findFirstOrThrow"]>>;
export type NewSafeguardRecord = Omit<SafeguardRecord, "id">;
export type SafeguardRecordEnd = Pick<SafeguardRecord, "id" | "untilAt">;
export type SafeguardRecordStore = ReturnType<typeof createSafeguardRecordStore>;

export function createSafeguardRecordStore(db: Database) {
  const { prisma } = db;
  return {
    /** A clock that was ahead can have left records that haven't begun yet. */
    listCurrent: (now: Date) =>
      prisma.safeguardRecord.findMany({ where: { untilAt: { gt: now }, fromAt: { lte: now } } }),

    wasEverMet: async (dc: Datacenter, safeguard: SafeguardName): Promise<boolean> =>
      (await prisma.safeguardRecord.count({ where: { ...pickScope(dc), safeguard, state: "ok" } })) > 0,

    /** The time of a datacenter's first record or snapshot. null: it has neither. */
    async findStartMs(dc: Datacenter): Promise<number | null> {
      const where = pickScope(dc);
      const records = await prisma.safeguardRecord.aggregate({ where, _min: { fromAt: true } });
      const snapshot = await prisma.snapshotChange.findFirst({
        where: { ...where, isTaken: true },
        orderBy: { takenAt: "asc" },
        select: { takenAt: true },
      });
      const times = [records._min.fromAt, snapshot?.takenAt].filter((at) => at != null);
      return times.length === 0 ? null : Math.min(...times.map(Number));
    },

    /** A new end is no reason for a backup: without it, a restored database only knows less. */
    save: (ends: readonly SafeguardRecordEnd[], newRecords: NewSafeguardRecord[]) =>
      db.transaction(async (tx) => {
        for (const [untilMs, group] of Map.groupBy(ends, ({ untilAt }) => untilAt.getTime())) {
          const where = { id: { in: group.map(({ id }) => id) } };
          const { count } = await tx.safeguardRecord.updateMany({
            where,
            data: { untilAt: new Date(untilMs) },
          });
          countRowAsBookkeeping(db, count);
        }
        if (newRecords.length > 0) await tx.safeguardRecord.createMany({ data: newRecords });
      }),

    removeEndedBefore: (at: Date) => prisma.safeguardRecord.deleteMany({ where: { untilAt: { lt: at } } }),
  };
}
