import type { Prisma, Recovery as Row } from "#core/engine/db/generated/client.ts";
import type { Database, Tx } from "#core/engine/db/index.ts";
import { type Datacenter, toScopeKey } from "#core/kernel/operations/scope.ts";
import { type TimeCursor, toCursorFilter } from "#core/kernel/operations/time-pages.ts";
import { dayMs } from "#core/kernel/time/durations.ts";
import { type Reach, toReachFilter } from "#core/platform/access/contract.ts";
import { createApprovalStore } from "#core/platform/approvals/index.ts";
import type { PartialRestoreState } from "./contract.ts";
import { planKeptDays } from "./names.ts";

export type PartialRestoreRecord = Row;
export type PartialRestoreStore = ReturnType<typeof createPartialRestoreStore>;

type PageQuery = { snapshotId?: string; before: TimeCursor | null; limit: number };

export function createPartialRestoreStore(db: Database) {
  const { prisma } = db;
  const approvalStore = createApprovalStore(db);

  const listRows = (query: PageQuery, reach: Reach) =>
    prisma.recovery.findMany({
      where: {
        AND: [
          query.snapshotId === undefined ? {} : { snapshotId: query.snapshotId },
          toCursorFilter("plannedAt", query.before),
          toReachFilter(reach),
        ],
      },
      orderBy: [{ plannedAt: "desc" }, { id: "desc" }],
      take: query.limit + 1,
    });

  /** Keeps those that were applied or requested. */
  async function dropUnusedPlans(rows: readonly Row[]): Promise<Row[]> {
    const unappliedIds = rows.filter(({ appliedAt }) => appliedAt === null).map(({ id }) => id);
    const findRequest = await approvalStore.loadRequests(unappliedIds);
    return rows.filter(({ id, appliedAt }) => appliedAt !== null || findRequest(id) !== null);
  }

  return {
    loadApprovals: approvalStore.loadApprovals,
    loadRequests: approvalStore.loadRequests,
    create: (row: Prisma.RecoveryUncheckedCreateInput, tx: Tx = prisma) => tx.recovery.create({ data: row }),
    find: (id: string, tx: Tx = prisma) => tx.recovery.findUnique({ where: { id } }),
    findAll: (ids: string[]) => prisma.recovery.findMany({ where: { id: { in: ids } } }),
    update: (id: string, data: Prisma.RecoveryUncheckedUpdateInput, tx: Tx = prisma) =>
      tx.recovery.update({ where: { id }, data }),
    /** @returns whether the row was in one of these states and was changed */
    updateIf: async (
      id: string,
      states: readonly PartialRestoreState[],
      data: Prisma.RecoveryUncheckedUpdateInput,
      tx: Tx,
    ) => (await tx.recovery.updateMany({ where: { id, state: { in: [...states] } }, data })).count === 1,
    listInStates: (states: readonly PartialRestoreState[]) =>
      prisma.recovery.findMany({ where: { state: { in: [...states] } } }),
    /** The reverts that were planned since then and haven't failed, oldest first. */
    listRevertsPlannedSince: (since: Date): Promise<Row[]> =>
      prisma.recovery.findMany({
        where: {
          plannedAt: { gte: since },
          state: { not: "failed" },
          selectionJson: { contains: '"folder":' },
        },
        orderBy: [{ plannedAt: "asc" }, { id: "asc" }],
      }),
    listUnusedOfCaller: ({ byUserId, byName, plannedAt }: Row) =>
      prisma.recovery.findMany({
        where: {
          byUserId,
          byName,
          appliedAt: null,
          state: { not: "failed" },
          plannedAt: { gt: new Date(plannedAt.getTime() - planKeptDays * dayMs) },
        },
        select: { id: true },
      }),
    /** A user's recent or running writes to a datacenter. */
    listAppliedByUser: (by: { clusterId: string; datacenter: string; userId: string | null; since: Date }) =>
      prisma.recovery.findMany({
        where: {
          clusterId: by.clusterId,
          datacenter: by.datacenter,
          byUserId: by.userId,
          appliedAt: { gte: by.since },
          state: { not: "undone" },
        },
        select: { id: true, countsJson: true, selectionJson: true },
      }),
    /** The partial restores undone in a datacenter in this period. */
    listUndone: ({ clusterId, datacenter }: Datacenter, since: Date, until: Date) =>
      prisma.recovery.findMany({
        where: { clusterId, datacenter, undoneAt: { gte: since, lte: until } },
        select: { id: true, appliedAt: true, undoneAt: true, countsJson: true, selectionJson: true },
      }),
    /** The partial restores that were applied in a datacenter in this period, and not undone. */
    listInEffect: ({ clusterId, datacenter }: Datacenter, since: Date, until: Date) =>
      prisma.recovery.findMany({
        where: { clusterId, datacenter, appliedAt: { gte: since, lte: until }, state: { not: "undone" } },
        select: { id: true, snapshotId: true, appliedAt: true, countsJson: true },
      }),
    /** Those that were applied in a datacenter since then, have ended, and have neither failed nor been undone. */
    listEndedInEffect: ({ clusterId, datacenter }: Pick<Row, "clusterId" | "datacenter">, since: Date) =>
      prisma.recovery.findMany({
        where: {
          clusterId,
          datacenter,
          appliedAt: { gte: since },
          state: { notIn: ["applying", "failed", "undone"] },
        },
      }),
    /** The full restores since then that have replaced the data, or may have. */
    listFullRestores: ({ clusterId, datacenter }: Pick<Row, "clusterId" | "datacenter">, since: Date) =>
      prisma.restore.findMany({
        where: {
          clusterId,
          datacenter,
          firstByteSentAt: { gte: since },
          state: { in: ["running", "interrupted", "succeeded", "unknown"] },
        },
        omit: { sealedAuthMethods: true },
      }),
    /** All that were applied in a datacenter since then, oldest first. */
    listApplied: ({ clusterId, datacenter }: Pick<Row, "clusterId" | "datacenter">, since: Date) =>
      prisma.recovery.findMany({
        where: { clusterId, datacenter, appliedAt: { gte: since } },
        orderBy: { appliedAt: "asc" },
        select: { id: true, selectionJson: true },
      }),
    /** Whether another plan with the same selection has succeeded since this one was created. */
    hasAppliedSameSelection: async ({ clusterId, datacenter, selectionJson, plannedAt }: Row) =>
      (await prisma.recovery.count({
        where: { clusterId, datacenter, selectionJson, state: "applied", appliedAt: { gte: plannedAt } },
      })) > 0,
    findLastAppliedSame: (plan: Pick<Row, "snapshotId" | "selectionJson">) =>
      prisma.recovery.findFirst({
        where: { ...plan, appliedAt: { not: null } },
        orderBy: { appliedAt: "desc" },
      }),
    /** The latest that was applied in a datacenter since then. */
    findLastApplied: ({ clusterId, datacenter }: Datacenter, since: Date) =>
      prisma.recovery.findFirst({
        where: { clusterId, datacenter, appliedAt: { gte: since }, state: { in: ["applied", "partial"] } },
        orderBy: { appliedAt: "desc" },
        select: { appliedAt: true },
      }),
    /** The datacenters that have been written to and still need a snapshot, with the end of the last write. */
    async listSnapshotsDue(): Promise<{ dc: Datacenter; dueAt: Date }[]> {
      const groups = await prisma.recovery.groupBy({
        by: ["clusterId", "datacenter"],
        where: { snapshotDueAt: { not: null } },
        _max: { snapshotDueAt: true },
      });
      return groups
        .map(({ clusterId, datacenter, _max: { snapshotDueAt: dueAt } }) =>
          clusterId === null || dueAt === null ? null : { dc: { clusterId, datacenter }, dueAt },
        )
        .filter((due) => due !== null);
    },
    /** By `toScopeKey`: when the last write without a snapshot ended. An undo that is running counts as one at `now`. */
    async readLastWriteTimes(now: Date): Promise<Map<string, Date>> {
      const rows = await prisma.recovery.findMany({
        where: { OR: [{ snapshotDueAt: { lte: now } }, { state: "undoing" }] },
        select: { clusterId: true, datacenter: true, state: true, snapshotDueAt: true },
      });
      const writes = rows.map(
        (row) => [toScopeKey(row), (row.state !== "undoing" && row.snapshotDueAt) || now] as const,
      );
      return new Map(writes.sort(([, a], [, b]) => a.getTime() - b.getTime()));
    },
    /** Changes when the writes up to `until` need their snapshot. null: they need none. */
    async moveSnapshotsDue(dc: Datacenter, until: Date, snapshotDueAt: Date | null): Promise<void> {
      await prisma.recovery.updateMany({
        where: { clusterId: dc.clusterId, datacenter: dc.datacenter, snapshotDueAt: { lte: until } },
        data: { snapshotDueAt },
      });
    },
    /** The number of partial restores that are writing to a datacenter. */
    countWriting: (clusterId: string | null, datacenter: string, tx: Tx = prisma) =>
      tx.recovery.count({ where: { clusterId, datacenter, state: { in: ["applying", "undoing"] } } }),
    countWritingInCluster: (clusterId: string) =>
      prisma.recovery.count({ where: { clusterId, state: { in: ["applying", "undoing"] } } }),
    /** Every datacenter that a partial restore is writing to, by `toScopeKey`. */
    async listWritingDatacenters(): Promise<string[]> {
      const rows = await prisma.recovery.findMany({
        where: { state: { in: ["applying", "undoing"] } },
        select: { clusterId: true, datacenter: true },
      });
      return rows.map(toScopeKey);
    },
    /** Newest first; `before` is the last row of the previous page. It has one more row than the limit, if there is one. */
    async listPage(query: PageQuery & { withoutUnused: boolean }, reach: Reach): Promise<Row[]> {
      if (!query.withoutUnused) return listRows(query, reach);
      const rows: Row[] = [];
      for (let { before } = query; ;) {
        const batch = await listRows({ ...query, before }, reach);
        rows.push(...(await dropUnusedPlans(batch)));
        const last = batch.at(query.limit);
        if (last === undefined || rows.length > query.limit) return rows.slice(0, query.limit + 1);
        before = { at: last.plannedAt, id: last.id };
      }
    },
  };
}
