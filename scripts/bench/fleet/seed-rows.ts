import { Prisma } from "#core/engine/db/generated/client.ts";
import type { Database } from "#core/engine/db/index.ts";
import { newSnapshotId } from "#core/kernel/ids.ts";
import { hourMs } from "#core/kernel/time/durations.ts";

/** A time at which every datacenter took a snapshot. Its ID and that of a datacenter make the ID of the snapshot. */
export type Slot = { id: string; atMs: number; deletedAtMs: number };
export type SeededDatacenter = { suffix: string; clusterId: string; clusterName: string; scheduleId: string };
export type Rows = Awaited<ReturnType<typeof createRows>>;

export const createSlots = (times: readonly number[]): Slot[] =>
  times.map((atMs) => ({ id: newSnapshotId().slice(0, -2), atMs, deletedAtMs: atMs + 48 * hourMs }));

/** As Prisma stores times in SQLite. */
const toStoredTime = (ms: number): string => new Date(ms).toISOString().replace("Z", "+00:00");
const quoteNames = (names: readonly string[]): string => names.map((name) => `"${name}"`).join(", ");

// The SQL of values, for a slot `h` and a datacenter `p`.
const id = `h."id" || p."suffix"`;
const buildIdSql = (prefix: string): string => `'${prefix}' || substr(${id}, 2)`;
const at = `h."at"`;
const where = { clusterId: `p."clusterId"`, datacenter: "'dc1'" };
const whereWithName = { ...where, clusterName: `p."clusterName"` };

/** Adds rows for each slot and datacenter, with one statement for each table. */
export async function createRows({ prisma, dialect }: Database) {
  const real = await prisma.snapshot.findFirstOrThrow({ where: { note: "template" } });
  const destinations = await prisma.destination.findMany({ where: { enabled: true } });
  const clusters = new Map((await prisma.cluster.findMany()).map((cluster) => [cluster.id, cluster.name]));
  const datacenters = (await prisma.schedule.findMany({ orderBy: { createdAt: "asc" } })).map(
    ({ id: scheduleId, clusterId }, suffix): SeededDatacenter => ({
      suffix: String(suffix).padStart(2, "0"),
      clusterId,
      scheduleId,
      clusterName: clusters.get(clusterId) ?? "",
    }),
  );
  const selectText = (name: string): string => `"e"."value" ->> '${name}' AS "${name}"`;
  const selectTime = (name: string): string => `${dialect.toTime(`"e"."value" ->> '${name}'`)} AS "${name}"`;
  const tables = `WITH h AS MATERIALIZED (SELECT ${["id", "before", "nameTime", "iso"].map(selectText)}, ${["at", "beforeAt", "deletedAt"].map(selectTime)}
      FROM ${dialect.elements("?", "e")}),
    p AS MATERIALIZED (SELECT ${["suffix", "clusterId", "clusterName", "scheduleId"].map(selectText)} FROM ${dialect.elements("?", "e")})`;

  /** @param like the real row that provides all other columns */
  async function add(
    table: string,
    slots: readonly Slot[],
    ownColumns: Record<string, string>,
    like?: { id: string },
  ) {
    const others = Object.keys(like ?? {}).map((name) => [name, `t."${name}"`]);
    const columns: Record<string, string> = { ...Object.fromEntries(others), ...ownColumns };
    const hours = slots.map((slot, index) => {
      const before = slots[index - 1] ?? slot;
      const nameTime = toStoredTime(slot.atMs).slice(0, 19).replaceAll(":", "-");
      const times = {
        at: toStoredTime(slot.atMs),
        beforeAt: toStoredTime(before.atMs),
        deletedAt: toStoredTime(slot.deletedAtMs),
      };
      return { id: slot.id, before: before.id, nameTime, iso: new Date(slot.atMs).toISOString(), ...times };
    });
    const template =
      like === undefined ? "" : `(SELECT * FROM "${table}" WHERE "id" = '${like.id}') AS t CROSS JOIN`;
    await prisma.$executeRawUnsafe(
      `${tables} INSERT INTO "${table}" (${quoteNames(Object.keys(columns))})
        SELECT ${Object.values(columns)} FROM ${template} h CROSS JOIN p`,
      JSON.stringify(hours),
      JSON.stringify(datacenters),
    );
  }

  async function addCopies(slots: readonly Slot[], { haveLeft }: { haveLeft: boolean }): Promise<void> {
    const left: Record<string, string> = haveLeft
      ? { leftAt: `h."deletedAt"`, leftSeenAt: `h."deletedAt"` }
      : {};
    for (const copy of await prisma.copy.findMany({ where: { snapshotId: real.id } })) {
      const ownColumns = {
        id: `t."destinationId" || '/' || ${id}`,
        snapshotId: id,
        ...whereWithName,
        ...left,
        takenAt: at,
        startedAt: at,
        seenAt: at,
        copiedAt: at,
        objectName: `p."clusterName" || '/dc1/' || h."nameTime" || 'Z-' || ${id} || '.snap'`,
      };
      await add("Copy", slots, ownColumns, copy);
    }
  }

  return {
    datacenters,
    real,
    firstAtMs: real.takenAt.getTime(),
    destinationNames: destinations.map(({ name }) => name),
    addCopies,
    /** The settings are as old as the history, and the schedules are turned on. */
    async dateSettingsBack(since: Date, cron: string): Promise<void> {
      const data = { createdAt: since, updatedAt: since };
      await prisma.cluster.updateMany({ data });
      await prisma.schedule.updateMany({ data: { ...data, cron, enabled: true } });
      await prisma.retention.updateMany({ data: { ...data, seenAt: since } });
      await prisma.destination.updateMany({ data: { ...data, since, seenAt: since, placedAt: since } });
    },
    /** What stays of a scheduled snapshot after it was deleted. */
    async addRuns(slots: readonly Slot[]): Promise<void> {
      await add("ScheduleRun", slots, {
        id: `p."scheduleId" || '/dc1@' || h."iso"`,
        scheduleId: `p."scheduleId"`,
        ...whereWithName,
        dueAt: at,
        finishedAt: at,
        seenAt: at,
        state: "'verified'",
        attempts: "1",
        requestId: buildIdSql("req"),
        snapshotId: id,
      });
      const change = await prisma.snapshotChange.findUniqueOrThrow({ where: { id: real.id } });
      const before = { beforeId: `h."before" || p."suffix"`, beforeAt: `h."beforeAt"` };
      await add("SnapshotChange", slots, { id, ...where, takenAt: at, ...before }, change);
    },
    async addDeletions(slots: readonly Slot[]): Promise<void> {
      await add("Deletion", slots, { id, at: `h."deletedAt"` });
      const figures = { deleted: "1", freedBytes: String(real.archiveBytes), kept: "95" };
      await add("RetentionRun", slots, {
        id: buildIdSql("g"),
        ...whereWithName,
        at: `h."deletedAt"`,
        ...figures,
      });
    },
    async addDrillsAndAlerts(slots: readonly Slot[]): Promise<void> {
      await add("Drill", slots, {
        id: buildIdSql("l"),
        snapshotId: id,
        ...whereWithName,
        startedAt: at,
        finishedAt: at,
        correlationId: buildIdSql("x"),
        state: "'passed'",
        phase: "'done'",
        trigger: "'manual'",
        byName: "'bench'",
      });
      await add(Prisma.ModelName.Alarm, slots, {
        id: buildIdSql("a"),
        key: `'failing ' || p."clusterId"`,
        ...whereWithName,
        since: at,
        endedAt: `h."at"`,
        condition: "'failing'",
        severity: "'warning'",
        title: "'Snapshots of dc1 fail'",
        detail: "'Consul responded with 500: No cluster leader.'",
      });
    },
    /** Snapkeep has searched a real history for losses while it grew. */
    async markSearched(searchedAt: Date): Promise<void> {
      for (const { clusterId } of datacenters) {
        const dc = { clusterId, datacenter: "dc1" };
        await prisma.lossReport.upsert({
          where: { clusterId_datacenter: dc },
          create: { ...dc, checkJson: "null", foundJson: "null", searchedAt },
          update: { searchedAt },
        });
      }
    },
    async addSnapshots(slots: readonly Slot[]): Promise<void> {
      const times = { takenAt: at, startedAt: at, seenAt: at, verifiedAt: at };
      const ids = { id, requestId: buildIdSql("req"), correlationId: buildIdSql("x") };
      await add("Snapshot", slots, { ...ids, ...whereWithName, ...times, note: "''" }, real);
      await addCopies(slots, { haveLeft: false });
    },
  };
}
