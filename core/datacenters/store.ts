import type { Database, SqlWords } from "#core/db/index.ts";
import { type Datacenter, keyOf } from "#core/kernel/permission.ts";
import type { DatacenterRow } from "./contract.ts";

export type DatacenterStore = ReturnType<typeof createDatacenterStore>;
/** A period. Its end isn't included, and null means that it has none. */
export type Period = { from: Date; until: Date | null };
type RowOf<Name extends keyof DatacenterStore> =
  Awaited<ReturnType<DatacenterStore[Name]>> extends (infer Row)[] ? Row : never;
export type SnapshotEntry = RowOf<"snapshots">;
export type AlertEntry = RowOf<"alerts">;
export type DrillEntry = RowOf<"drills">;
export type RestoreEntry = RowOf<"restores">;
export type PartialRestoreEntry = RowOf<"partialRestores">;

const byDatacenter = "Snapshot_clusterId_datacenter_takenAt_id_mode_state_archiveBytes_raftIndex_idx";

/** The same snapshot as in the summary of core/snapshots, with one step in an index for each datacenter. */
const lastGoodSql = (words: SqlWords): string => `
  SELECT "clusterId", "datacenter", "id", "takenAt", "archiveBytes" FROM "Snapshot" WHERE "id" IN (
    SELECT (SELECT "id" FROM "Snapshot" WHERE "state" = 'verified' AND "clusterId" = "place"."value" ->> 0
      AND "datacenter" = "place"."value" ->> 1 AND "mode" <> 'file' AND "takenAt" <= ? ORDER BY "takenAt" DESC, "id" DESC LIMIT 1)
    FROM ${words.elements("?", "place")})`;

/** The same attempt as in the alerts of core/notifications, if Consul refused it. */
const deniedSql = (words: SqlWords): string => `
  SELECT "clusterId", "datacenter", "failureText" FROM "Snapshot" WHERE "failureCode" = 'consul_denied' AND "id" IN (
    SELECT (SELECT "id" FROM "Snapshot" ${words.indexedBy(byDatacenter)} WHERE "clusterId" = "place"."value" ->> 0
      AND "datacenter" = "place"."value" ->> 1 AND "mode" <> 'file' AND "state" NOT IN ('taking', 'deleting', 'cancelled')
      AND "takenAt" <= ? ORDER BY "takenAt" DESC, "id" DESC LIMIT 1)
    FROM ${words.elements("?", "place")})`;

/** Starts from the drills and restores, because there are far fewer of them than snapshots. */
const provenSql = `
  SELECT "clusterId", "datacenter", max(CASE WHEN "drillState" = 'passed' THEN "drilledAt" END) AS "drilledAt", max("restoredAt") AS "restoredAt"
  FROM "Snapshot" WHERE "id" IN (SELECT "snapshotId" FROM "Drill" UNION SELECT "snapshotId" FROM "Restore")
  GROUP BY "clusterId", "datacenter"`;

type StoredTime = Date | string;
const listed = {
  state: { notIn: ["cancelled", "deleting", "uploading"] as ("cancelled" | "deleting" | "uploading")[] },
};
const within = ({ from, until }: Period) => ({ gte: from, ...(until === null ? {} : { lt: until }) });
const toPairs = (places: readonly Datacenter[]): string =>
  JSON.stringify(places.map(({ clusterId, datacenter }) => [clusterId, datacenter]));
const only = ({ clusterId, datacenter }: Datacenter) => ({ clusterId, datacenter });

/** Reads what other features have stored about datacenters. Lists are newest first. */
export function createDatacenterStore({ prisma, words }: Database) {
  return {
    /** The latest good snapshot of each datacenter up to a time, by `keyOf`. */
    async lastGood(places: readonly Datacenter[], until: Date) {
      type Row = Datacenter & { id: string; takenAt: StoredTime; archiveBytes: bigint | number | null };
      const rows = await prisma.$queryRawUnsafe<Row[]>(lastGoodSql(words), until, toPairs(places));
      return new Map<string, DatacenterRow["lastGood"]>(
        rows.map(({ id, takenAt, archiveBytes, ...place }) => [
          keyOf(place),
          {
            id,
            takenAt: new Date(takenAt).toISOString(),
            archiveBytes: archiveBytes === null ? null : Number(archiveBytes),
          },
        ]),
      );
    },
    /** Consul's words for each datacenter whose latest snapshot failed because of the ACL token, by `keyOf`. */
    async denials(places: readonly Datacenter[], until: Date): Promise<Map<string, string>> {
      type Row = Datacenter & { failureText: string | null };
      const rows = await prisma.$queryRawUnsafe<Row[]>(deniedSql(words), until, toPairs(places));
      return new Map(rows.map((row) => [keyOf(row), row.failureText ?? ""]));
    },
    /** When a drill or a restore last proved a snapshot of each datacenter, by `keyOf`. */
    async lastProven(): Promise<Map<string, { at: string }>> {
      type Row = Datacenter & { drilledAt: StoredTime | null; restoredAt: StoredTime | null };
      const proven = new Map<string, { at: string }>();
      for (const row of await prisma.$queryRawUnsafe<Row[]>(provenSql)) {
        const times = [row.drilledAt, row.restoredAt].flatMap((at) =>
          at === null ? [] : [new Date(at).getTime()],
        );
        if (times.length > 0) proven.set(keyOf(row), { at: new Date(Math.max(...times)).toISOString() });
      }
      return proven;
    },

    snapshots: (place: Datacenter, period: Period, take: number) =>
      prisma.snapshot.findMany({
        where: { ...only(place), ...listed, takenAt: within(period) },
        orderBy: [{ takenAt: "desc" }, { id: "desc" }],
        take,
        select: {
          ...{
            id: true,
            state: true,
            takenAt: true,
            source: true,
            mode: true,
            note: true,
            pinned: true,
            byName: true,
          },
          ...{ leader: true, knownLeader: true, lastContactMs: true, maxStaleMs: true, failureText: true },
        },
      }),
    countSnapshots: (place: Datacenter, period: Period) =>
      prisma.snapshot.count({
        where: { ...only(place), state: { in: ["verified", "stale"] }, takenAt: within(period) },
      }),
    changes: (place: Datacenter, period: Period, take: number) =>
      prisma.snapshotChange.findMany({
        where: { ...only(place), takenAt: within(period) },
        orderBy: [{ takenAt: "desc" }, { id: "desc" }],
        take,
      }),
    /** The first summary from a time on. */
    nextChange: (place: Datacenter, from: Date) =>
      prisma.snapshotChange.findFirst({
        where: { ...only(place), takenAt: { gte: from } },
        orderBy: [{ takenAt: "asc" }, { id: "asc" }],
      }),
    /** Without the alerts whose cause has a row of its own, and without notices, except those about servers. */
    alerts: ({ clusterId, datacenter }: Datacenter, period: Period, take: number) =>
      prisma.alarm.findMany({
        where: {
          ...{ clusterId, since: within(period) },
          condition: { notIn: ["failing", "drill", "loss"] },
          AND: [
            { OR: [{ datacenter }, { datacenter: null }] },
            { OR: [{ severity: { not: "notice" } }, { condition: "servers" }] },
          ],
        },
        orderBy: { since: "desc" },
        take,
      }),
    drills: (place: Datacenter, period: Period, take: number) =>
      prisma.drill.findMany({
        where: { ...only(place), state: { not: "cancelled" }, startedAt: within(period) },
        orderBy: { startedAt: "desc" },
        take,
        select: { id: true, state: true, startedAt: true, snapshotId: true, byName: true, trigger: true },
      }),
    /** By the time when they began to write, which is after their approval and their safety snapshot. */
    restores: (place: Datacenter, period: Period, take: number) =>
      prisma.restore.findMany({
        where: {
          ...only(place),
          OR: [{ firstByteSentAt: within(period) }, { firstByteSentAt: null, startedAt: within(period) }],
        },
        orderBy: { startedAt: "desc" },
        take,
        select: {
          id: true,
          state: true,
          startedAt: true,
          firstByteSentAt: true,
          snapshotTakenAt: true,
          returnOf: true,
          byName: true,
          reason: true,
        },
      }),
    /** Without plans that were never applied. */
    partialRestores: (place: Datacenter, period: Period, take: number) =>
      prisma.recovery.findMany({
        where: { ...only(place), appliedAt: within(period) },
        orderBy: { appliedAt: "desc" },
        take,
        select: {
          id: true,
          state: true,
          appliedAt: true,
          selectionJson: true,
          countsJson: true,
          byName: true,
          reason: true,
        },
      }),
  };
}
