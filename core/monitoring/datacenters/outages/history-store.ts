import {
  buildNotReplacedByRestoreSql,
  isFoundCopy,
  isUploadSql,
  parseRaftServerIds,
} from "#core/backup/snapshots/index.ts";
import type { Database } from "#core/engine/db/index.ts";
import { hasCommonServerId } from "#core/kernel/consul/consul-servers.ts";
import { type Datacenter, pickScope } from "#core/kernel/operations/scope.ts";
import { lateRestoreMs } from "#core/restore/verdict/index.ts";
import type { OutageSnapshots, RaftSnapshot } from "./survivors.ts";

export type OutageKey = Datacenter & { since: Date };
/** A verified snapshot that Snapkeep took. `seenMs` is its start by a clock that nobody can set. */
export type TakenSnapshot = Pick<RaftSnapshot, "id" | "raftIndex" | "serverIds"> & {
  takenAt: Date;
  seenMs: number;
  durationMs: number;
};

/** During a long outage, a schedule takes the same stale snapshot again and again. */
const staleRowsMax = 100;
/** More snapshots of a datacenter than these never run at once. */
const overlappingMax = 10;
const raftColumns = {
  id: true,
  takenAt: true,
  raftIndex: true,
  metaJson: true,
  answeredBy: true,
  knownLeader: true,
  requestLine: true,
} as const;

/** What the snapshots and restores of a datacenter say about its outages. */
export function createOutageHistoryStore({ prisma }: Database) {
  type SnapshotFilter =
    { id: string } | { OR: ({ state: "stale" } | { mode: "file" })[]; takenAt: { gt: Date } };

  async function listRaftSnapshots(outage: OutageKey, filter: SnapshotFilter): Promise<RaftSnapshot[]> {
    const rows = await prisma.snapshot.findMany({
      where: { ...pickScope(outage), state: { in: ["verified", "stale"] }, ...filter },
      orderBy: [{ raftIndex: "desc" }, { takenAt: "desc" }],
      take: staleRowsMax,
      select: raftColumns,
    });
    // The usual choice for a restore already considers found copies.
    return rows
      .filter((row) => !isFoundCopy(row))
      .map(({ id, takenAt, raftIndex, metaJson, answeredBy, knownLeader }) => ({
        id,
        takenAt: takenAt.toISOString(),
        raftIndex: Number(raftIndex),
        serverIds: parseRaftServerIds(metaJson),
        takenFrom: knownLeader === false || takenAt >= outage.since ? answeredBy : null,
      }));
  }

  const findRestorableSnapshot = async (outage: OutageKey, id: string): Promise<RaftSnapshot | null> =>
    (await listRaftSnapshots(outage, { id }))[0] ?? null;

  async function findLatestGoodSnapshot(outage: OutageKey, side: "<=" | ">"): Promise<RaftSnapshot | null> {
    const [row] = await prisma.$queryRawUnsafe<{ id: string }[]>(
      `SELECT "id" FROM "Snapshot" WHERE "clusterId" = ? AND "datacenter" = ? AND "state" = 'verified' AND "mode" <> 'file'
        AND "takenAt" ${side} ? AND ${buildNotReplacedByRestoreSql('"id"')} ORDER BY "takenAt" DESC, "id" DESC LIMIT 1`,
      outage.clusterId,
      outage.datacenter,
      outage.since,
    );
    return row === undefined ? null : findRestorableSnapshot(outage, row.id);
  }

  async function listTakenSnapshots(
    dc: Datacenter,
    filter: { id: string } | { seenAt: { lt: Date } },
  ): Promise<TakenSnapshot[]> {
    const rows = await prisma.snapshot.findMany({
      where: { ...pickScope(dc), state: "verified", NOT: { mode: "file" }, ...filter },
      orderBy: { seenAt: "desc" },
      take: overlappingMax,
      select: { id: true, takenAt: true, seenAt: true, durationMs: true, raftIndex: true, metaJson: true },
    });
    return rows.map(({ id, takenAt, seenAt, durationMs, raftIndex, metaJson }) => ({
      id,
      takenAt,
      seenMs: (seenAt ?? takenAt).getTime(),
      durationMs: durationMs ?? 0,
      raftIndex: Number(raftIndex),
      serverIds: parseRaftServerIds(metaJson),
    }));
  }

  return {
    findTakenSnapshot: async (dc: Datacenter, id: string): Promise<TakenSnapshot | undefined> =>
      (await listTakenSnapshots(dc, { id }))[0],
    /** The latest snapshot that had ended by this running time. Of two that overlap, either can have the later data. */
    async findLatestSnapshotEndedBy(dc: Datacenter, untilMs: number): Promise<TakenSnapshot | undefined> {
      const started = await listTakenSnapshots(dc, { seenAt: { lt: new Date(untilMs) } });
      return started.find(({ seenMs, durationMs }) => seenMs + durationMs <= untilMs);
    },
    /** Whether a restore or a rollback that hasn't failed may have been applied at any time from the start of a snapshot on. */
    async hasRestoreBetween(dc: Datacenter, { id, takenAt }: TakenSnapshot, until: Date): Promise<boolean> {
      const restores = await prisma.restore.findMany({
        where: {
          ...pickScope(dc),
          state: { in: ["running", "interrupted", "succeeded", "unknown"] },
          firstByteSentAt: { not: null },
          OR: [
            { safetySnapshotId: id },
            { finishedAt: null },
            { finishedAt: { gte: new Date(takenAt.getTime() - lateRestoreMs) } },
          ],
        },
        select: {
          state: true,
          safetySnapshotId: true,
          firstByteSentAt: true,
          answeredAt: true,
          consulStatus: true,
          checkedAt: true,
        },
      });
      return restores.some(
        ({ state, safetySnapshotId, firstByteSentAt, answeredAt, consulStatus, checkedAt }) => {
          // A safety snapshot comes right before its restore, whatever the clock says.
          if (safetySnapshotId === id) return true;
          // Without Consul's response, the archive can arrive after the restore has ended.
          const appliedBy = consulStatus === 200 ? answeredAt : state === "succeeded" ? checkedAt : null;
          const wasAppliedBefore = appliedBy !== null && appliedBy <= takenAt;
          return !wasAppliedBefore && firstByteSentAt !== null && firstByteSentAt <= until;
        },
      );
    },
    /** Whether a partial restore from the offered snapshot has written all that was selected, and wasn't undone. */
    wereOfferedWritesRestored: async (outage: OutageKey & { snapshotId: string | null }): Promise<boolean> =>
      (await prisma.recovery.count({
        where: {
          ...pickScope(outage),
          snapshotId: outage.snapshotId ?? "",
          state: "applied",
          appliedAt: { gte: outage.since },
        },
      })) > 0,
    findRestorableSnapshot,
    findGoodSnapshotAfter: (outage: OutageKey) => findLatestGoodSnapshot(outage, ">"),
    async readOutageSnapshots(
      outage: OutageKey & { serverIds: readonly string[] },
    ): Promise<OutageSnapshots> {
      const good = await findLatestGoodSnapshot(outage, "<=");
      const oldIds = [...outage.serverIds, ...(good?.serverIds ?? [])];
      const stale = await listRaftSnapshots(outage, {
        // A user can also upload the stale snapshot. Only its servers prove that a file is from here.
        OR: oldIds.length === 0 ? [{ state: "stale" }] : [{ state: "stale" }, { mode: "file" }],
        takenAt: { gt: new Date(good?.takenAt ?? 0) },
      });
      const isOfOldServers = ({ serverIds }: RaftSnapshot): boolean =>
        oldIds.length === 0 || hasCommonServerId(serverIds, oldIds);
      return { good, stale: stale.filter(isOfOldServers) };
    },
    /**
     * Those of these servers that an earlier snapshot lists. Autopilot removes a server that is down from later ones. An
     * upload doesn't count, because a user can assign any file to a datacenter.
     */
    async filterFormerServerIds(
      serverIds: readonly string[],
      { since, ...dc }: OutageKey,
    ): Promise<string[]> {
      const formerIds: string[] = [];
      for (const id of serverIds) {
        const rows = await prisma.$queryRawUnsafe<{ id: string }[]>(
          `SELECT "id" FROM "Snapshot" WHERE "clusterId" = ? AND "datacenter" = ? AND "takenAt" <= ?
            AND "metaJson" LIKE ? AND NOT ${isUploadSql("Snapshot")} LIMIT 1`,
          dc.clusterId,
          dc.datacenter,
          since,
          `%"${id}"%`,
        );
        if (rows.length > 0) formerIds.push(id);
      }
      return formerIds;
    },
    /**
     * Whether it was restored completely, or another snapshot with its index was. A partial restore doesn't count: it may
     * leave records out, and doesn't delete a revoked token that has come back.
     */
    async wasOfferedSnapshotRestored(outage: OutageKey, offeredId: string): Promise<boolean> {
      const restores = await prisma.restore.findMany({
        where: { ...pickScope(outage), state: "succeeded", firstByteSentAt: { gte: outage.since } },
        select: { id: true, snapshotId: true, returnOf: true },
      });
      const rolledBackIds = restores.map(({ returnOf }) => returnOf);
      const restoredIds = restores
        .filter(({ id }) => !rolledBackIds.includes(id))
        .map(({ snapshotId }) => snapshotId);
      // An index can be used again after the outage, but only in a later term.
      const position = await prisma.snapshot.findUnique({
        where: { id: offeredId },
        select: { raftIndex: true, raftTerm: true },
      });
      return (
        position !== null &&
        (await prisma.snapshot.count({
          where: { ...pickScope(outage), id: { in: restoredIds }, ...position },
        })) > 0
      );
    },
  };
}
