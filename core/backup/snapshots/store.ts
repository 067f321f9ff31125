import type { Inspection } from "#core/engine/archive/index.ts";
import type { Prisma, Snapshot } from "#core/engine/db/generated/client.ts";
import { type Database, readSetting, type Tx, writeSetting } from "#core/engine/db/index.ts";
import type { RaftServers } from "#core/kernel/consul/consul-servers.ts";
import type { Datacenter } from "#core/kernel/operations/scope.ts";
import type { SeenClock } from "#core/kernel/time/clock.ts";
import { type Reach, toReachFilter } from "#core/platform/access/contract.ts";
import type { StartedBy } from "#core/platform/jobs/index.ts";
import { asLocal, type SnapshotState, statesWithArchive } from "./contract.ts";
import { createIndexStore } from "./queries/index-store.ts";
import { createIntegrityStore } from "./queries/integrity-store.ts";
import { createPageStore } from "./queries/page-store.ts";
import { createKeptSnapshotStore } from "./queries/retention-store.ts";
import {
  buildNotReplacedByRestoreSql,
  newestSnapshotsFirst,
  withArchiveFilter,
} from "./queries/row-filters.ts";
import { createSummaryStore } from "./queries/summary-store.ts";
import { createTrendStore } from "./queries/trend-store.ts";

export type SnapshotRecord = Snapshot;
export type SnapshotStore = ReturnType<typeof createSnapshotStore>;
export type ClusterAssignment = {
  clusterId: string;
  clusterName: string;
  datacenter: string | null;
} & Partial<Pick<Snapshot, "tokenAccessorId" | "requestLine" | "pinned">>;

const inProgress = { state: { in: ["taking", "uploading"] } } as const;

export function createSnapshotStore(db: Database) {
  const { prisma } = db;

  return {
    ...createSummaryStore(db),
    ...createTrendStore(db),
    ...createPageStore(db),
    ...createKeptSnapshotStore(db),
    ...createIntegrityStore(db),
    ...createIndexStore(db),
    create: (row: Prisma.SnapshotUncheckedCreateInput, tx: Tx = prisma) => tx.snapshot.create({ data: row }),
    find: (id: string, tx: Tx = prisma) => tx.snapshot.findUnique({ where: { id } }),
    listRestoresByIds: (ids: string[]) =>
      prisma.restore.findMany({
        where: { id: { in: ids } },
        select: { id: true, clusterId: true, datacenter: true, snapshotTakenAt: true },
      }),
    findByRequest: (requestId: string) =>
      prisma.snapshot.findFirst({ where: { requestId }, orderBy: newestSnapshotsFirst }),
    readScope: (id: string) =>
      prisma.snapshot.findUnique({ where: { id }, select: { clusterId: true, datacenter: true } }),
    update: (id: string, data: Prisma.SnapshotUncheckedUpdateInput, tx: Tx = prisma) =>
      tx.snapshot.update({ where: { id }, data }),
    /** Changes the row only in one of the states `from`. @returns whether it was changed */
    async updateIfInState(
      id: string,
      from: SnapshotState[],
      data: Prisma.SnapshotUncheckedUpdateInput,
      tx: Tx = prisma,
    ): Promise<boolean> {
      return (await tx.snapshot.updateMany({ where: { id, state: { in: from } }, data })).count === 1;
    },
    /** Never marks a pinned row, even if it was pinned a moment ago. */
    async markDeleting(id: string): Promise<boolean> {
      const where = { id, pinned: false, NOT: { state: { in: ["taking", "uploading"] } } } as const;
      return (await prisma.snapshot.updateMany({ where, data: { state: "deleting" } })).count === 1;
    },
    remove: (id: string, tx: Tx = prisma) => tx.snapshot.deleteMany({ where: { id } }),
    removeFailed: (id: string, tx: Tx) => tx.snapshot.deleteMany({ where: { id, state: "failed" } }),
    /** Other snapshots with the same archive. */
    async listDuplicateIds({ id, archiveSha256 }: SnapshotRecord, reach: Reach): Promise<string[]> {
      if (archiveSha256 === null) return [];
      const where = { archiveSha256, ...withArchiveFilter, NOT: { id }, AND: [toReachFilter(reach)] };
      const rows = await prisma.snapshot.findMany({
        where,
        orderBy: newestSnapshotsFirst,
        take: 5,
        select: { id: true },
      });
      return rows.map((row) => row.id);
    },
    /** A good archive of exactly these bytes. */
    findGoodBySha256: (archiveSha256: string) =>
      prisma.snapshot.findFirst({
        where: { archiveSha256, state: { in: ["verified", "stale"] } },
        select: { id: true },
      }),

    /** The good snapshots with this archive on the Snapkeep host, oldest first. */
    listLocalBySha256: (archiveSha256: string, reach: Reach) =>
      prisma.snapshot.findMany({
        where: {
          archiveSha256,
          state: { in: ["verified", "stale"] },
          ...asLocal,
          AND: [toReachFilter(reach)],
        },
        orderBy: { startedAt: "asc" },
      }),
    /** Why a snapshot with this archive is stale, or null if none is. */
    findStalenessBySha256: (archiveSha256: string) =>
      prisma.snapshot.findFirst({
        where: { archiveSha256, state: "stale" },
        select: { knownLeader: true, lastContactMs: true, maxStaleMs: true, behindIndex: true },
      }),
    unpinWithoutArchive: () =>
      prisma.snapshot.updateMany({
        where: { pinned: true, state: { in: ["failed", "cancelled"] } },
        data: withoutPin,
      }),

    /** Like `findGoodBySha256`, without the files of other programs that were found in a destination. */
    findOwnBySha256: (archiveSha256: string) =>
      prisma.snapshot.findFirst({
        where: { archiveSha256, foundIn: null, state: { in: ["verified", "stale"] } },
      }),
    /** Gives a snapshot its cluster. Its copies get it, too, because it decides who sees them and how long they stay. */
    async assignToCluster(id: string, data: ClusterAssignment, tx: Tx): Promise<void> {
      const { clusterId, clusterName, datacenter } = data;
      await tx.snapshot.update({ where: { id }, data });
      await tx.copy.updateMany({ where: { snapshotId: id }, data: { clusterId, clusterName, datacenter } });
    },

    readSetting: (key: string) => readSetting(prisma, key),
    putSetting: (key: string, value: string) => writeSetting(prisma, key, value),

    listUnfinished: () =>
      prisma.snapshot.findMany({ where: { state: { in: ["taking", "uploading", "deleting"] } } }),
    countRunning: (clusterId: string, datacenter: string) =>
      prisma.snapshot.count({ where: { clusterId, datacenter, ...inProgress } }),

    findLatestWithArchive: (clusterId: string, datacenter: string) =>
      prisma.snapshot.findFirst({
        where: { clusterId, datacenter, ...withArchiveFilter },
        orderBy: [{ takenAt: "desc" }, { id: "desc" }],
        select: { archiveBytes: true, durationMs: true },
      }),

    /** The archive before `takenAt` of the same datacenter. */
    findPrevious: (clusterId: string | null, datacenter: string | null, takenAt: Date, tx: Tx = prisma) =>
      tx.snapshot.findFirst({
        where: { clusterId, datacenter, ...withArchiveFilter, takenAt: { lt: takenAt } },
        orderBy: newestSnapshotsFirst,
        select: { archiveBytes: true, leaderName: true, missingAuthMethods: true },
      }),

    /** The datacenters in which Snapkeep has taken a snapshot with one of these servers. */
    listDatacentersWithServers: (servers: RaftServers) =>
      prisma.snapshot.groupBy({
        by: ["clusterId", "datacenter"],
        where: { mode: { not: "file" }, OR: servers.map(buildServerFilter) },
      }),

    /** Adds a server's name to the snapshots that it has led. Its raft ID decides, because addresses are used again. */
    nameLeader: (
      dc: Pick<SnapshotRecord, "clusterId" | "datacenter">,
      { id, address, node }: Inspection["servers"][number],
    ) =>
      prisma.snapshot.updateMany({
        where: {
          ...dc,
          leader: address,
          leaderName: null,
          ...buildServerFilter({ id, address }),
        },
        data: { leaderName: node },
      }),

    /** The times of the latest snapshots taken with this API token, newest first. Failed ones don't count. */
    async listSaveTimesSince(
      { clusterId, datacenter }: Datacenter,
      { name: byName, userId: byUserId }: Pick<StartedBy, "name" | "userId">,
      since: Date,
      limit: number,
    ): Promise<Date[]> {
      const rows = await prisma.snapshot.findMany({
        where: {
          clusterId,
          datacenter,
          byName,
          byUserId,
          takenAt: { gt: since },
          state: { in: ["taking", ...statesWithArchive] },
        },
        orderBy: newestSnapshotsFirst,
        take: limit,
        select: { takenAt: true },
      });
      return rows.map(({ takenAt }) => takenAt);
    },
    countAllRunning: () => prisma.snapshot.count({ where: inProgress }),

    listGoodSnapshots: (clusterId: string, datacenter: string, limit: number) =>
      prisma.snapshot.findMany({
        where: { clusterId, datacenter, state: { in: ["verified", "stale"] } },
        orderBy: newestSnapshotsFirst,
        take: limit,
        select: { id: true, takenAt: true, stateSha256: true },
      }),
    /** The latest good snapshot, which can also be an upload, or one that Consul can't load. */
    async findLatestGoodIncludingUploads(clusterId: string, datacenter: string, now: Date) {
      const [snapshot = null] = await prisma.$queryRawUnsafe<{ id: string }[]>(
        `SELECT "id" FROM "Snapshot" WHERE "clusterId" = ? AND "datacenter" = ? AND "state" = 'verified'
          AND "takenAt" <= ? AND ${buildNotReplacedByRestoreSql('"id"')} ORDER BY "takenAt" DESC, "id" DESC LIMIT 1`,
        clusterId,
        datacenter,
        now,
      );
      return snapshot;
    },
  };
}

/**
 * The columns for the end of a pin: by the wall clock, and by Snapkeep's running time. A pin only ends when both have
 * passed, so setting the clock ahead doesn't unpin a snapshot.
 */
export function toPinEndColumns(until: Date | null, clock: SeenClock) {
  const leftMs = until === null ? null : until.getTime() - clock.nowMs();
  return {
    pinnedUntil: until,
    pinnedUntilSeen: leftMs === null ? null : new Date(clock.seenMs() + leftMs),
  };
}

export const withoutPin = { pinned: false, pinnedUntil: null, pinnedUntilSeen: null };

/** All datacenters with a row. */
export const listSnapshotDatacenters = (db: Database): Promise<Datacenter[]> =>
  createSnapshotStore(db).listDatacenters(null);

function buildServerFilter({ id, address }: RaftServers[number]): { metaJson: { contains: string } } {
  return { metaJson: { contains: `"ID":"${id}","Address":"${address}"` } };
}
