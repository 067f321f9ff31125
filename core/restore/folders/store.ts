import type { SnapshotRequest } from "#core/engine/db/generated/client.ts";
import type { Database, Tx } from "#core/engine/db/index.ts";
import { type Datacenter, pickScope } from "#core/kernel/operations/scope.ts";
import type { TimeCursor } from "#core/kernel/operations/time-pages.ts";

/** After `from`, up to and including `until`. null: there is no such limit. */
export type LogPeriod = { from: Date | null; until: Date | null };
export type FolderStore = ReturnType<typeof createFolderStore>;
export type LoggedSnapshot = Awaited<ReturnType<FolderStore["listSnapshots"]>>[number];

/** Other datacenters can have a folder with the same name, and a request doesn't name its datacenter. */
const searchedRequestsMax = 500;

const toPeriodFilter = ({ from, until }: LogPeriod) => ({
  not: null,
  ...(from !== null && { gt: from }),
  ...(until !== null && { lte: until }),
});

export function createFolderStore({ prisma }: Database) {
  /** A stale snapshot can be older than the one before it. */
  const toLoggedFilter = (dc: Datacenter) => ({ ...pickScope(dc), state: "verified" }) as const;
  const select = {
    id: true,
    takenAt: true,
    note: true,
    byName: true,
    source: true,
    awayAt: true,
    stateSha256: true,
  } as const;

  return {
    /** The snapshots of the log, newest first. `newest` is included, and `since` isn't. */
    listSnapshots: (
      dc: Datacenter,
      query: { newest: TimeCursor | null; since: Date | null; limit: number },
    ) =>
      prisma.snapshot.findMany({
        where: {
          ...toLoggedFilter(dc),
          ...(query.since !== null && { takenAt: { gt: query.since } }),
          ...(query.newest !== null && {
            OR: [
              { takenAt: { lt: query.newest.at } },
              { takenAt: query.newest.at, id: { lte: query.newest.id } },
            ],
          }),
        },
        orderBy: [{ takenAt: "desc" }, { id: "desc" }],
        take: query.limit,
        select,
      }),
    hasSnapshotUpTo: async (dc: Datacenter, time: Date): Promise<boolean> =>
      (await prisma.snapshot.findFirst({
        where: { ...toLoggedFilter(dc), takenAt: { lte: time } },
        select,
      })) !== null,
    findSnapshot: (dc: Datacenter, id: string) =>
      prisma.snapshot.findFirst({ where: { id, ...toLoggedFilter(dc) }, select }),
    /** The latest snapshot from before a time that was requested for one of these folders. */
    async findRequestedSnapshot(dc: Datacenter, { folders, before }: { folders: string[]; before: Date }) {
      const requests = await prisma.snapshotRequest.findMany({
        where: { folder: { in: folders }, at: { lte: before } },
        orderBy: { at: "desc" },
        take: searchedRequestsMax,
      });
      const ids = requests.map(({ snapshotId }) => snapshotId);
      return prisma.snapshot.findFirst({
        where: { ...toLoggedFilter(dc), id: { in: ids }, takenAt: { lt: before } },
        orderBy: { takenAt: "desc" },
        select,
      });
    },
    listRequestsOfSnapshots: (snapshotIds: string[]): Promise<SnapshotRequest[]> =>
      prisma.snapshotRequest.findMany({ where: { snapshotId: { in: snapshotIds } } }),
    /** The full restores that have replaced the data, or may have. */
    listFullRestores: (dc: Datacenter, period: LogPeriod) =>
      prisma.restore.findMany({
        where: {
          ...pickScope(dc),
          firstByteSentAt: toPeriodFilter(period),
          state: { in: ["running", "interrupted", "succeeded", "unknown"] },
        },
        select: {
          id: true,
          state: true,
          firstByteSentAt: true,
          snapshotTakenAt: true,
          byName: true,
          reason: true,
        },
      }),
    listPartialRestores: (dc: Datacenter, column: "appliedAt" | "undoneAt", period: LogPeriod) =>
      prisma.recovery.findMany({ where: { ...pickScope(dc), [column]: toPeriodFilter(period) } }),
    countTokenSnapshots: (dc: Datacenter, since: Date) =>
      prisma.snapshot.count({
        where: {
          ...pickScope(dc),
          source: "api",
          takenAt: { gt: since },
          state: { notIn: ["failed", "cancelled"] },
        },
      }),
    countRunningTokenSnapshots: (dc: Datacenter) =>
      prisma.snapshot.count({ where: { ...pickScope(dc), source: "api", state: "taking" } }),
    /** Forgets the caller's requests from before `keepSince` whose snapshots and copies no longer exist. */
    async removeObsoleteRequests(callerId: string, keepSince: Date, tx: Tx): Promise<void> {
      await tx.$executeRaw`DELETE FROM "SnapshotRequest" WHERE "callerId" = ${callerId} AND "at" < ${keepSince}
        AND NOT EXISTS (SELECT 1 FROM "Snapshot" WHERE "Snapshot"."id" = "SnapshotRequest"."snapshotId")
        AND NOT EXISTS (SELECT 1 FROM "Copy" WHERE "Copy"."snapshotId" = "SnapshotRequest"."snapshotId")`;
    },
    async addSnapshotRequests(requests: SnapshotRequest[], tx: Tx): Promise<void> {
      for (const data of requests) await tx.snapshotRequest.create({ data });
    },
    removeSnapshotRequests: (snapshotId: string) =>
      prisma.snapshotRequest.deleteMany({ where: { snapshotId } }),
    /** Oldest first. */
    listSnapshotRequests: (callerId: string, since: Date): Promise<SnapshotRequest[]> =>
      prisma.snapshotRequest.findMany({ where: { callerId, at: { gte: since } }, orderBy: { at: "asc" } }),
    async listFailedSnapshotIds(ids: string[]): Promise<string[]> {
      const where = { id: { in: ids }, state: { in: ["failed", "cancelled"] } } as const;
      return (await prisma.snapshot.findMany({ where, select: { id: true } })).map(({ id }) => id);
    },
  };
}
