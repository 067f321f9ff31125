import { buildNotReplacedByRestoreSql, isFoundCopySql } from "#core/backup/snapshots/index.ts";
import type { Database } from "#core/engine/db/index.ts";
import { type Datacenter, pickScope } from "#core/kernel/operations/scope.ts";

export type ChoiceStore = ReturnType<typeof createChoiceStore>;

/** A month of snapshots every minute fits. */
const rowsMax = 50_000;
const restorableSql = `FROM "Snapshot" WHERE "clusterId" = ? AND "datacenter" = ? AND "state" = 'verified'
  AND ("mode" <> 'file' OR ${isFoundCopySql}) AND ${buildNotReplacedByRestoreSql('"id"')}`;

/** Reads what other features have stored about the snapshots and restores of a datacenter. */
export function createChoiceStore({ prisma }: Database) {
  async function listRestorableSnapshots(dc: Datacenter, side: "<" | ">=", time: Date, limit: number) {
    const rows = await prisma.$queryRawUnsafe<{ id: string; takenAt: Date | string }[]>(
      `SELECT "id", "takenAt" ${restorableSql} AND "takenAt" ${side} ? ORDER BY "takenAt" DESC, "id" DESC LIMIT ${limit}`,
      dc.clusterId,
      dc.datacenter,
      time,
    );
    return rows.map(({ id, takenAt }) => ({ id, takenAt: new Date(takenAt) }));
  }

  return {
    /** Good snapshots and found copies from a time on, and the last one before it. Newest first. */
    listRestorable: async (dc: Datacenter, since: Date) => [
      ...(await listRestorableSnapshots(dc, ">=", since, rowsMax)),
      ...(await listRestorableSnapshots(dc, "<", since, 1)),
    ],
    /** Summaries outlive their snapshots, so they show a history that retention has thinned out. */
    listSummaries: (dc: Datacenter, since: Date) =>
      prisma.snapshotChange.findMany({
        where: { ...pickScope(dc), takenAt: { gte: since } },
        orderBy: { takenAt: "desc" },
        take: rowsMax,
        select: { id: true, takenAt: true, countsJson: true, isTaken: true },
      }),
    /** These numbers change when a snapshot is added, counted, damaged or deleted. */
    countRows: async (dc: Datacenter, since: Date) => [
      await prisma.snapshot.count({ where: { ...pickScope(dc), state: "verified" } }),
      await prisma.snapshotChange.count({ where: { ...pickScope(dc), takenAt: { gte: since } } }),
    ],
  };
}
