import type { Database } from "#core/engine/db/index.ts";
import { type Datacenter, pickScope } from "#core/kernel/operations/scope.ts";
import type { TimeCursor } from "#core/kernel/operations/time-pages.ts";

/** After `from`, up to and including `until`. null: there is no such limit. */
export type LogPeriod = { from: Date | null; until: Date | null };
export type FolderStore = ReturnType<typeof createFolderStore>;
export type LoggedSnapshot = Awaited<ReturnType<FolderStore["listSnapshots"]>>[number];

const toPeriodFilter = ({ from, until }: LogPeriod) => ({
  not: null,
  ...(from !== null && { gt: from }),
  ...(until !== null && { lte: until }),
});

export function createFolderStore({ prisma }: Database) {
  /** An upload can be from anywhere, and a stale snapshot can be older than the one before it. */
  const toLoggedFilter = (dc: Datacenter) =>
    ({ ...pickScope(dc), state: "verified", mode: { not: "file" } }) as const;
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
    /**
     * The snapshots that a token has asked for, oldest first, without those that failed. Only the audit log knows them:
     * tokens can have the same name, and can share a snapshot.
     */
    async listSnapshotRequests(token: { tokenId: string; name: string }, since: Date) {
      const entries = await prisma.auditEntry.findMany({
        where: { actorName: token.name, actorId: token.tokenId, action: "snapshot.take", at: { gte: since } },
        orderBy: { entry: "asc" },
        select: { targetId: true, at: true, outcome: true },
      });
      const failedIds = new Set(
        entries.filter(({ outcome }) => outcome === "failed").map(({ targetId }) => targetId),
      );
      return entries
        .filter(({ outcome, targetId }) => outcome === "intent" && !failedIds.has(targetId))
        .map(({ targetId: snapshotId, at }) => ({ snapshotId, at }));
    },
  };
}
