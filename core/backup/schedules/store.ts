import type { Prisma, Schedule, ScheduleRun } from "#core/engine/db/generated/client.ts";
import type { Database, Tx } from "#core/engine/db/index.ts";
import { type Datacenter, toScopeKey } from "#core/kernel/operations/scope.ts";
import { type TimeCursor, toCursorFilter } from "#core/kernel/operations/time-pages.ts";
import { parseTransientJson } from "#core/kernel/stored-json.ts";
import { type Reach, toReachFilter } from "#core/platform/access/contract.ts";
import type { RunState } from "./names.ts";
import type { ScheduleSlot } from "./slots.ts";

export type SnapshotScheduleRecord = Schedule;
export type ScheduleRunRecord = ScheduleRun;
export type NewScheduleRun = Prisma.ScheduleRunCreateManyInput;
export type ScheduleStore = ReturnType<typeof createScheduleStore>;

type Scheduled = Datacenter & { schedule: { id: string } | null };
type ShortRun = Pick<ScheduleRunRecord, "id" | "state" | "times" | "snapshotId"> & { dueAt: string };

const newestFirst = [{ dueAt: "desc" as const }, { id: "desc" as const }];
const buildSinceFilter = (dueAt: Date, states: readonly RunState[] | null) => ({
  dueAt: { gte: dueAt },
  ...(states === null ? {} : { state: { in: [...states] } }),
});
const openRunFilter = { state: { in: ["running", "retrying"] } } as const;

export function createScheduleStore({ prisma, dialect, transaction }: Database) {
  /** The latest runs up to a time, newest first, by `toScopeKey`. It is one statement for any number of datacenters. */
  async function listLatestRuns(
    datacenters: readonly Scheduled[],
    upTo: Date,
    limit: number,
  ): Promise<Map<string, ShortRun[]>> {
    const run = dialect.jsonObject({
      id: '"run"."id"',
      dueAt: dialect.jsonTime('"dueAt"'),
      state: '"state"',
      times: '"times"',
      snapshotId: '"snapshotId"',
    });
    const rows = await prisma.$queryRawUnsafe<{ key: string; json: string }[]>(
      `SELECT "dc"."value" ->> 0 AS "key", (SELECT ${dialect.jsonText(dialect.jsonList(run))} FROM (
          SELECT * FROM "ScheduleRun" AS "r" ${dialect.indexedBy("ScheduleRun_scheduleId_datacenter_dueAt_idx")}
          WHERE "scheduleId" = "dc"."value" ->> 1 AND "datacenter" = "dc"."value" ->> 2 AND "dueAt" <= ?
          ORDER BY "dueAt" DESC, "r"."id" DESC LIMIT ${limit}) AS "run") AS "json"
        FROM ${dialect.elements("?", "dc")}`,
      upTo,
      JSON.stringify(datacenters.map((dc) => [toScopeKey(dc), dc.schedule?.id, dc.datacenter])),
    );
    return new Map(rows.map(({ key, json }) => [key, parseTransientJson<ShortRun[]>(json)]));
  }

  return {
    transaction,
    list: (tx: Tx = prisma) =>
      tx.schedule.findMany({
        orderBy: [{ clusterId: "asc" }, { datacenter: { sort: "asc", nulls: "first" } }],
      }),
    find: (id: string, tx: Tx = prisma) => tx.schedule.findUnique({ where: { id } }),
    findByScope: (clusterId: string, datacenter: string | null, tx: Tx) =>
      tx.schedule.findFirst({ where: { clusterId, datacenter } }),
    put: (row: SnapshotScheduleRecord, tx: Tx) =>
      tx.schedule.upsert({ where: { id: row.id }, create: row, update: row }),
    remove: (id: string, tx: Tx) => tx.schedule.delete({ where: { id } }),

    createRuns: (rows: NewScheduleRun[], tx: Tx) => tx.scheduleRun.createManyAndReturn({ data: rows }),
    /** Existing runs at these times. */
    async listRunsForSlots(
      slots: readonly ScheduleSlot[],
      tx: Tx,
    ): Promise<Pick<ScheduleRunRecord, "id" | "seenAt">[]> {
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
    listOpenRuns: (tx: Tx = prisma) =>
      tx.scheduleRun.findMany({ where: openRunFilter, orderBy: newestFirst }),
    /** The latest run up to a time. A wrong clock may have left later ones. */
    findLastRun: (scheduleId: string, datacenter: string, upTo: Date) =>
      prisma.scheduleRun.findFirst({
        where: { scheduleId, datacenter, dueAt: { lte: upTo } },
        orderBy: newestFirst,
      }),
    listLatestRuns,
    /** The same as `findLastRun` for many datacenters, by `toScopeKey`. */
    async findLastRuns(
      datacenters: readonly Scheduled[],
      upTo: Date,
    ): Promise<Map<string, ScheduleRunRecord>> {
      const ids = [...(await listLatestRuns(datacenters, upTo, 1)).values()].flat().map(({ id }) => id);
      const runs = await prisma.scheduleRun.findMany({ where: { id: { in: ids } } });
      return new Map(runs.map((run) => [toScopeKey(run), run]));
    },
    /** Size and duration of those snapshots that still exist. */
    readSizesAndDurations: (ids: string[]) =>
      prisma.snapshot.findMany({
        where: { id: { in: ids } },
        select: { id: true, archiveBytes: true, durationMs: true },
      }),
    /** Whether Snapkeep has taken a verified snapshot in this time. */
    async hasVerifiedSnapshotBetween(
      { clusterId, datacenter }: Datacenter,
      from: Date,
      until: Date,
    ): Promise<boolean> {
      const snapshot = await prisma.snapshot.findFirst({
        where: {
          clusterId,
          datacenter,
          state: "verified",
          source: { in: ["manual", "api", "schedule"] },
          takenAt: { gte: from, lte: until },
        },
        select: { id: true },
      });
      return snapshot !== null;
    },
    countRunsSince: (dueAt: Date, states: readonly RunState[] | null, reach: Reach) =>
      prisma.scheduleRun.count({ where: { AND: [buildSinceFilter(dueAt, states), toReachFilter(reach)] } }),
    listRunsSince: (dueAt: Date, states: readonly RunState[], take: number, reach: Reach) =>
      prisma.scheduleRun.findMany({
        where: { AND: [buildSinceFilter(dueAt, states), toReachFilter(reach)] },
        orderBy: newestFirst,
        take,
      }),
    listRuns: (filter: Partial<Datacenter>, before: TimeCursor | null, limit: number, reach: Reach) =>
      prisma.scheduleRun.findMany({
        where: { AND: [filter, toCursorFilter("dueAt", before), toReachFilter(reach)] },
        orderBy: newestFirst,
        take: limit + 1,
      }),
    removeRunsBefore: (time: Date) =>
      prisma.scheduleRun.deleteMany({ where: { dueAt: { lt: time }, NOT: openRunFilter } }),
  };
}
