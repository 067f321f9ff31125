import type { Prisma, Retention, RetentionRun } from "#core/engine/db/generated/client.ts";
import { type Database, readSetting, type Tx, writeSetting } from "#core/engine/db/index.ts";
import { type Datacenter, toScopeKey } from "#core/kernel/operations/scope.ts";

export type RetentionRecord = Retention;
export type RetentionRunRecord = RetentionRun;
export type RetentionStore = ReturnType<typeof createRetentionStore>;

type KeptRow = {
  id: string;
  clusterName: string;
  datacenter: string | null;
  takenAt: Date | string;
  bytes: bigint | null;
  foundIn: string | null;
  inHistory: bigint;
  count: bigint;
  allBytes: bigint | null;
};

const oldDatabaseKey = "database.old";

export function createRetentionStore({ prisma, dialect }: Database) {
  return {
    list: (tx: Tx = prisma) =>
      tx.retention.findMany({
        orderBy: [{ clusterId: "asc" }, { datacenter: { sort: "asc", nulls: "first" } }],
      }),
    find: (id: string, tx: Tx = prisma) => tx.retention.findUnique({ where: { id } }),
    findByScope: (clusterId: string, datacenter: string | null, tx: Tx) =>
      tx.retention.findFirst({ where: { clusterId, datacenter } }),
    put: (row: RetentionRecord, tx: Tx) =>
      tx.retention.upsert({ where: { id: row.id }, create: row, update: row }),
    remove: (id: string, tx: Tx) => tx.retention.delete({ where: { id } }),

    readOldDatabase: (tx: Tx = prisma) => readSetting(tx, oldDatabaseKey),
    putOldDatabase: (text: string, tx: Tx = prisma) => writeSetting(tx, oldDatabaseKey, text),
    listDestinationIds: async () =>
      (await prisma.destination.findMany({ select: { id: true } })).map(({ id }) => id),
    /** The name of a destination that another instance with this database is using, or null. */
    findDestinationUsedElsewhere: async (tx: Tx): Promise<string | null> =>
      (await tx.destination.findFirst({ where: { heldFor: "outdated" }, select: { name: true } }))?.name ??
      null,
    /** The number of Snapkeep's own snapshots from before a time that have an archive or a copy. */
    async countSnapshotsBefore(at: Date, seenAt: Date): Promise<number> {
      const [row] = await prisma.$queryRaw<{ count: bigint }[]>`
        SELECT COUNT(*) AS "count" FROM (
          SELECT "id" FROM "Snapshot" WHERE "state" IN ('verified', 'stale', 'corrupt') AND "foundIn" IS NULL
            AND ("takenAt" <= ${at} OR "seenAt" <= ${seenAt})
          UNION SELECT "snapshotId" FROM "Copy" WHERE "copiedAt" IS NOT NULL AND NOT "isFound"
            AND ("takenAt" <= ${at} OR "seenAt" <= ${seenAt})) AS "before"`;
      return Number(row?.count ?? 0n);
    },
    /**
     * The snapshots from before a time, and the unknown ones with Snapkeep's names in destinations. Each row has the
     * totals.
     */
    listKeptBeyondRules: (at: Date, seenAt: Date, limit: number) => prisma.$queryRaw<KeptRow[]>`
      SELECT "id", MAX("clusterName") AS "clusterName", MAX("datacenter") AS "datacenter", MAX("takenAt") AS "takenAt",
        MAX("bytes") AS "bytes", MAX("foundIn") AS "foundIn",
        (SELECT COUNT(*) FROM "Snapshot" WHERE "Snapshot"."id" = "kept"."id") AS "inHistory",
        COUNT(*) OVER () AS "count", CAST(SUM(MAX("bytes")) OVER () AS BIGINT) AS "allBytes"
      FROM (
        SELECT "id", "clusterName", "datacenter", "takenAt", "archiveBytes" AS "bytes", CAST(NULL AS TEXT) AS "foundIn"
          FROM "Snapshot" WHERE "state" IN ('verified', 'stale', 'corrupt') AND "foundIn" IS NULL
            AND ("takenAt" <= ${at} OR "seenAt" <= ${seenAt})
        UNION ALL SELECT "snapshotId", "clusterName", "datacenter", "takenAt", "bytes", NULL
          FROM "Copy" WHERE "copiedAt" IS NOT NULL AND NOT "isFound" AND ("takenAt" <= ${at} OR "seenAt" <= ${seenAt})
        UNION ALL SELECT "s"."id", "s"."clusterName", "s"."datacenter", "s"."takenAt", "s"."archiveBytes", "d"."name"
          FROM "Snapshot" AS "s" CROSS JOIN "Destination" AS "d" WHERE "s"."foundIn" >= ''
            AND EXISTS (SELECT 1 FROM "Copy" WHERE "id" = "d"."id" || '/' || "s"."id")
      ) AS "kept" GROUP BY "id" ORDER BY MAX("takenAt") DESC LIMIT ${limit}`,

    createRun: (row: Prisma.RetentionRunUncheckedCreateInput) => prisma.retentionRun.create({ data: row }),
    /** The latest run of each datacenter, by `toScopeKey`. */
    async findLastRuns(datacenters: readonly Datacenter[]): Promise<Map<string, RetentionRunRecord>> {
      const idRows = await prisma.$queryRawUnsafe<{ id: string }[]>(
        `SELECT "run"."id" FROM ${dialect.elements("?", "dc")} JOIN "RetentionRun" AS "run" ON "run"."id" = (
          SELECT "id" FROM "RetentionRun" WHERE "clusterId" = "dc"."value" ->> 0 AND "datacenter" = "dc"."value" ->> 1
          ORDER BY "at" DESC LIMIT 1)`,
        JSON.stringify(datacenters.map(({ clusterId, datacenter }) => [clusterId, datacenter])),
      );
      const runs = await prisma.retentionRun.findMany({ where: { id: { in: idRows.map(({ id }) => id) } } });
      return new Map(runs.map((run) => [toScopeKey(run), run]));
    },
    removeRunsBefore: (at: Date) => prisma.retentionRun.deleteMany({ where: { at: { lt: at } } }),
  };
}
