import type { Drill, DrillSchedule, Prisma } from "#core/engine/db/generated/client.ts";
import type { Database, Tx } from "#core/engine/db/index.ts";
import type { Datacenter } from "#core/kernel/operations/scope.ts";
import { type TimeCursor, toCursorFilter } from "#core/kernel/operations/time-pages.ts";
import { compareNames } from "#core/kernel/text/compare-names.ts";
import type { SeenClock } from "#core/kernel/time/clock.ts";
import { type Reach, toReachFilter } from "#core/platform/access/contract.ts";

export type DrillRecord = Drill;
export type DrillScheduleRecord = DrillSchedule;
export type DrillStore = ReturnType<typeof createDrillStore>;

/** Names one scheduled run. The column `slot` is unique, so the same run can't start twice. */
export const formatDrillSlotName = (scheduleId: string, due: Date): string =>
  `${scheduleId}@${due.toISOString()}`;

const newestFirst = [{ startedAt: "desc" as const }, { id: "desc" as const }];

export function createDrillStore(db: Database) {
  const { prisma } = db;
  return {
    create: (row: Prisma.DrillUncheckedCreateInput, tx: Tx = prisma) => tx.drill.create({ data: row }),
    find: (id: string) => prisma.drill.findUnique({ where: { id } }),
    update: (id: string, data: Prisma.DrillUncheckedUpdateInput, tx: Tx = prisma) =>
      tx.drill.update({ where: { id }, data }),
    listRunning: (tx: Tx = prisma) => tx.drill.findMany({ where: { state: "running" } }),
    isSlotUsed: async (slot: string, tx: Tx = prisma) => (await tx.drill.count({ where: { slot } })) > 0,
    findLatestBySchedule: (scheduleId: string) =>
      prisma.drill.findFirst({ where: { scheduleId }, orderBy: newestFirst }),
    /** The latest finished drill of a datacenter; cancelled ones have no result. */
    findLatestFinished: async ({ clusterId, datacenter }: Datacenter) =>
      prisma.drill.findFirst({
        where: { clusterId, datacenter, state: { notIn: ["running", "cancelled"] } },
        orderBy: newestFirst,
        select: { id: true, state: true, outcomeText: true },
      }),
    listPage: (snapshotId: string | undefined, before: TimeCursor | null, limit: number, reach: Reach) =>
      prisma.drill.findMany({
        where: {
          AND: [
            snapshotId === undefined ? {} : { snapshotId },
            toCursorFilter("startedAt", before),
            toReachFilter(reach),
          ],
        },
        orderBy: newestFirst,
        take: limit + 1,
      }),

    listSchedules: (reach: Reach) =>
      prisma.drillSchedule
        .findMany({
          where: toReachFilter(reach),
          orderBy: { clusterId: "asc" },
        })
        .then((rows) => rows.sort((a, b) => compareNames(a.datacenter, b.datacenter))),
    findEnabledSchedule: ({
      clusterId,
      datacenter,
    }: Datacenter): Promise<Pick<DrillScheduleRecord, "cron" | "enabled"> | null> =>
      prisma.drillSchedule.findFirst({ where: { clusterId, datacenter, enabled: true } }),
    findSchedule: (id: string, tx: Tx = prisma) => tx.drillSchedule.findUnique({ where: { id } }),
    findScheduleByDatacenter: (clusterId: string, datacenter: string, tx: Tx = prisma) =>
      tx.drillSchedule.findUnique({ where: { clusterId_datacenter: { clusterId, datacenter } } }),
    putSchedule: (row: DrillScheduleRecord, tx: Tx) =>
      tx.drillSchedule.upsert({ where: { id: row.id }, create: row, update: row }),
    removeSchedule: (id: string, tx: Tx) => tx.drillSchedule.deleteMany({ where: { id } }),
    /** Does nothing if the schedule was removed in the meantime. */
    setLastSlot: (id: string, lastSlotAt: Date, clock: SeenClock, tx: Tx = prisma) =>
      tx.drillSchedule.updateMany({
        where: { id },
        data: { lastSlotAt, lastSeenAt: new Date(clock.seenMs()) },
      }),
    /** Makes the times after `lastSlotAt` due again, even if a wrong clock already ran drills for them. */
    rewindSchedule: (id: string, lastSlotAt: Date) =>
      db.transaction(async (tx) => {
        await tx.drill.updateMany({
          where: { scheduleId: id, slot: { gt: formatDrillSlotName(id, lastSlotAt) } },
          data: { slot: null },
        });
        await tx.drillSchedule.updateMany({ where: { id }, data: { lastSlotAt } });
      }),
  };
}
