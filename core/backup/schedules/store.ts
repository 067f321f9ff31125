import type { Prisma, Schedule, ScheduleRun } from "#core/engine/db/generated/client.ts";
import type { Database, Tx } from "#core/engine/db/index.ts";
import type { Datacenter } from "#core/kernel/permission.ts";
import { behind, type TimeCursor } from "#core/kernel/time-pages.ts";
import { type Reach, withinReach } from "#core/platform/access/contract.ts";
import type { RunState } from "./names.ts";
import type { Slot } from "./slots.ts";

export type ScheduleRecord = Schedule;
export type RunRecord = ScheduleRun;
export type NewRun = Prisma.ScheduleRunCreateManyInput;
export type ScheduleStore = ReturnType<typeof createScheduleStore>;

const newestFirst = [{ dueAt: "desc" as const }, { id: "desc" as const }];
const since = (dueAt: Date, states: readonly RunState[] | null) => ({
  dueAt: { gte: dueAt },
  ...(states === null ? {} : { state: { in: [...states] } }),
});
const open = { state: { in: ["running", "retrying"] } } as const;

export function createScheduleStore({ prisma, transaction }: Database) {
  return {
    transaction,
    list: (tx: Tx = prisma) =>
      tx.schedule.findMany({
        orderBy: [{ clusterId: "asc" }, { datacenter: { sort: "asc", nulls: "first" } }],
      }),
    find: (id: string, tx: Tx = prisma) => tx.schedule.findUnique({ where: { id } }),
    findAt: (clusterId: string, datacenter: string | null, tx: Tx) =>
      tx.schedule.findFirst({ where: { clusterId, datacenter } }),
    put: (row: ScheduleRecord, tx: Tx) =>
      tx.schedule.upsert({ where: { id: row.id }, create: row, update: row }),
    remove: (id: string, tx: Tx) => tx.schedule.delete({ where: { id } }),

    createRuns: (rows: NewRun[], tx: Tx) => tx.scheduleRun.createManyAndReturn({ data: rows }),
    /** Existing runs at these times. */
    async runsAt(slots: readonly Slot[], tx: Tx): Promise<Pick<RunRecord, "id" | "seenAt">[]> {
      const dueAt = { in: [...new Set(slots.map((slot) => slot.dueAt.getTime()))].map((ms) => new Date(ms)) };
      return tx.scheduleRun.findMany({
        where: { dueAt },
        orderBy: { id: "asc" },
        select: { id: true, seenAt: true },
      });
    },
    updateRun: (id: string, data: Prisma.ScheduleRunUncheckedUpdateInput, tx: Tx = prisma) =>
      tx.scheduleRun.update({ where: { id }, data }),
    /** Runs in progress. */
    openRuns: (tx: Tx = prisma) => tx.scheduleRun.findMany({ where: open, orderBy: newestFirst }),
    /** The latest run up to a time. A wrong clock may have left later ones. */
    lastRun: (scheduleId: string, datacenter: string, upTo: Date) =>
      prisma.scheduleRun.findFirst({
        where: { scheduleId, datacenter, dueAt: { lte: upTo } },
        orderBy: newestFirst,
      }),
    /** The latest runs of a datacenter up to a time, newest first. */
    latestRuns: (scheduleId: string, datacenter: string, upTo: Date, take: number) =>
      prisma.scheduleRun.findMany({
        where: { scheduleId, datacenter, dueAt: { lte: upTo } },
        orderBy: newestFirst,
        take,
        select: { dueAt: true, state: true, times: true, snapshotId: true },
      }),
    /** Size and duration of the snapshot of a run; null: it was deleted. */
    sizeOf: (id: string) =>
      prisma.snapshot.findUnique({ where: { id }, select: { archiveBytes: true, durationMs: true } }),
    /** Whether Snapkeep has taken a verified snapshot in this time. */
    async hasSnapshot({ clusterId, datacenter }: Datacenter, from: Date, until: Date): Promise<boolean> {
      const found = await prisma.snapshot.findFirst({
        where: {
          clusterId,
          datacenter,
          state: "verified",
          source: { in: ["manual", "api", "schedule"] },
          takenAt: { gte: from, lte: until },
        },
        select: { id: true },
      });
      return found !== null;
    },
    countSince: (dueAt: Date, states: readonly RunState[] | null, reach: Reach) =>
      prisma.scheduleRun.count({ where: { AND: [since(dueAt, states), withinReach(reach)] } }),
    runsSince: (dueAt: Date, states: readonly RunState[], take: number, reach: Reach) =>
      prisma.scheduleRun.findMany({
        where: { AND: [since(dueAt, states), withinReach(reach)] },
        orderBy: newestFirst,
        take,
      }),
    runs: (filter: Partial<Datacenter>, before: TimeCursor | null, limit: number, reach: Reach) =>
      prisma.scheduleRun.findMany({
        where: { AND: [filter, behind("dueAt", before), withinReach(reach)] },
        orderBy: newestFirst,
        take: limit + 1,
      }),
    removeRunsBefore: (time: Date) =>
      prisma.scheduleRun.deleteMany({ where: { dueAt: { lt: time }, NOT: open } }),
  };
}
