import type { Database } from "#core/engine/db/index.ts";
import { type Datacenter, pickScope } from "#core/kernel/operations/scope.ts";
import { createApprovalStore } from "#core/platform/approvals/index.ts";
import { createRestoreStore } from "#core/restore/full/index.ts";
import { listUndos } from "#core/restore/partial/index.ts";
import { createWeekStore } from "./overview/week-store.ts";

export type DatacenterStore = ReturnType<typeof createDatacenterStore>;
/** A period. Its end isn't included, and null means that it has none. */
export type TimelinePeriod = { from: Date; until: Date | null };
type ListedRow<List extends (...args: never[]) => Promise<unknown[]>> = Awaited<ReturnType<List>>[number];
export type SnapshotEntry = ListedRow<DatacenterStore["listSnapshots"]>;
export type SummaryEntry = ListedRow<DatacenterStore["listChangeSummaries"]>;
export type AlertEntry = ListedRow<DatacenterStore["listAlerts"]>;
export type DrillEntry = ListedRow<DatacenterStore["listDrills"]>;
export type RestoreEntry = ListedRow<DatacenterStore["listRestores"]>;
export type PartialRestoreEntry = ListedRow<DatacenterStore["listPartialRestores"]>;
export type UndoEntry = ListedRow<DatacenterStore["listUndos"]>;

const listedStates = {
  state: { notIn: ["cancelled", "deleting", "uploading"] as ("cancelled" | "deleting" | "uploading")[] },
};
const snapshotColumns = {
  id: true,
  state: true,
  takenAt: true,
  source: true,
  mode: true,
  note: true,
  pinned: true,
  byName: true,
  requestLine: true,
  leader: true,
  knownLeader: true,
  lastContactMs: true,
  behindIndex: true,
  maxStaleMs: true,
  failureText: true,
  recordChangesJson: true,
} as const;
const summaryColumns = { id: true, takenAt: true, beforeId: true, beforeAt: true, kindsJson: true } as const;
const comparedSummaries = { beforeAt: { not: null } };
const toTimeFilter = ({ from, until }: TimelinePeriod) => ({
  gte: from,
  ...(until === null ? {} : { lt: until }),
});

/** Reads what other features have stored about datacenters, and keeps the verdicts on background writes. Lists are newest first. */
export function createDatacenterStore(db: Database) {
  const { prisma } = db;
  const approvalStore = createApprovalStore(db);
  const restoreStore = createRestoreStore(db);
  return {
    ...createWeekStore(db),
    listSnapshots: (dc: Datacenter, period: TimelinePeriod, take: number) =>
      prisma.snapshot.findMany({
        where: { ...pickScope(dc), ...listedStates, takenAt: toTimeFilter(period) },
        orderBy: [{ takenAt: "desc" }, { id: "desc" }],
        take,
        select: snapshotColumns,
      }),
    findSnapshot: (id: string) => prisma.snapshot.findUnique({ where: { id }, select: snapshotColumns }),
    countSnapshots: (dc: Datacenter, period: TimelinePeriod) =>
      prisma.snapshot.count({
        where: {
          ...pickScope(dc),
          state: { in: ["verified", "stale"] },
          takenAt: toTimeFilter(period),
        },
      }),
    listChangeSummaries: (dc: Datacenter, period: TimelinePeriod, take: number) =>
      prisma.snapshotChange.findMany({
        where: { ...pickScope(dc), takenAt: toTimeFilter(period) },
        orderBy: [{ takenAt: "desc" }, { id: "desc" }],
        take,
        select: summaryColumns,
      }),
    findChangeSummary: (dc: Datacenter, id: string) =>
      prisma.snapshotChange.findFirst({ where: { ...pickScope(dc), id }, select: summaryColumns }),
    /** A summary outlives its snapshot, so it shows that a good snapshot existed in a period. */
    hasSummaryBetween: async (dc: Datacenter, after: Date, before: Date): Promise<boolean> =>
      (await prisma.snapshotChange.count({
        where: { ...pickScope(dc), isTaken: true, takenAt: { gt: after, lt: before } },
      })) > 0,
    /** The first summary from a time on. */
    findNextChangeSummary: (dc: Datacenter, from: Date) =>
      prisma.snapshotChange.findFirst({
        where: { ...pickScope(dc), takenAt: { gte: from } },
        orderBy: [{ takenAt: "asc" }, { id: "asc" }],
        select: summaryColumns,
      }),
    listComparedSummaryIds: async (dc: Datacenter, period: TimelinePeriod, take?: number) =>
      (
        await prisma.snapshotChange.findMany({
          where: { ...pickScope(dc), ...comparedSummaries, takenAt: toTimeFilter(period) },
          orderBy: [{ takenAt: "desc" }, { id: "desc" }],
          ...(take !== undefined && { take }),
          select: { id: true },
        })
      ).map(({ id }) => id),
    /** With their folders, which makes them large. */
    listFullSummariesByIds: (dc: Datacenter, ids: string[]) =>
      prisma.snapshotChange.findMany({
        where: { ...pickScope(dc), ...comparedSummaries, id: { in: ids } },
        orderBy: [{ takenAt: "desc" }, { id: "desc" }],
        omit: { countsJson: true, archiveBytes: true },
      }),
    listBackgroundVerdicts: (ids: string[]) =>
      prisma.snapshotBackground.findMany({ where: { id: { in: ids } } }),
    /** Creates empty rows. A new summary deletes the rows that depend on it, so a verdict that missed it isn't saved. */
    reserveBackgroundVerdicts: (ids: string[]) =>
      db.transaction(async (tx) => {
        await tx.snapshotBackground.deleteMany({ where: { id: { in: ids } } });
        await tx.snapshotBackground.createMany({ data: ids.map((id) => ({ id })) });
      }),
    saveBackgroundVerdicts: (verdicts: readonly { id: string; verdictJson: string }[]) =>
      db.transaction(async (tx) => {
        for (const { id, verdictJson } of verdicts)
          await tx.snapshotBackground.updateMany({ where: { id }, data: { verdictJson } });
      }),
    /** Without the alerts whose cause has a row of its own, and without notices, except those about servers. */
    listAlerts: ({ clusterId, datacenter }: Datacenter, period: TimelinePeriod, take: number) =>
      prisma.alarm.findMany({
        where: {
          clusterId,
          since: toTimeFilter(period),
          condition: { notIn: ["failing", "drill", "loss", "went-back"] },
          AND: [
            { OR: [{ datacenter }, { datacenter: null }] },
            { OR: [{ severity: { not: "notice" } }, { condition: "servers" }] },
          ],
        },
        orderBy: { since: "desc" },
        take,
      }),
    listDrills: (dc: Datacenter, period: TimelinePeriod, take: number) =>
      prisma.drill.findMany({
        where: { ...pickScope(dc), state: { not: "cancelled" }, startedAt: toTimeFilter(period) },
        orderBy: { startedAt: "desc" },
        take,
        select: { id: true, state: true, startedAt: true, snapshotId: true, byName: true, trigger: true },
      }),
    /** By the time when they began to write, which is after their approval and their safety snapshot. */
    async listRestores(dc: Datacenter, period: TimelinePeriod, take: number) {
      const restores = await prisma.restore.findMany({
        where: {
          ...pickScope(dc),
          OR: [
            { firstByteSentAt: toTimeFilter(period) },
            { firstByteSentAt: null, startedAt: toTimeFilter(period) },
          ],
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
          originJson: true,
          byName: true,
          reason: true,
        },
      });
      const rolledBack = await restoreStore.filterRolledBackIds(restores.map(({ id }) => id));
      const findApproval = await approvalStore.loadApprovals(restores.map(({ id }) => id));
      return restores.map((restore) => ({
        ...restore,
        approval: findApproval(restore.id),
        isRolledBack: rolledBack.has(restore.id),
      }));
    },
    /** Without plans that were never applied. */
    async listPartialRestores(dc: Datacenter, period: TimelinePeriod, take: number) {
      const rows = await prisma.recovery.findMany({
        where: { ...pickScope(dc), appliedAt: toTimeFilter(period) },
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
      });
      const findApproval = await approvalStore.loadApprovals(rows.map(({ id }) => id));
      return rows.map((row) => ({ ...row, approval: findApproval(row.id) }));
    },
    /** When full restores, partial ones and undos began to write, from a time on. */
    async listRestoreTimes(dc: Datacenter, from: Date): Promise<Date[]> {
      const partialRestores = await prisma.recovery.findMany({
        where: { ...pickScope(dc), OR: [{ appliedAt: { gte: from } }, { undoneAt: { gte: from } }] },
        select: { appliedAt: true, undoneAt: true },
      });
      const restores = await prisma.restore.findMany({
        where: { ...pickScope(dc), firstByteSentAt: { gte: from } },
        select: { firstByteSentAt: true },
      });
      return [
        ...partialRestores.flatMap(({ appliedAt, undoneAt }) => [appliedAt, undoneAt]),
        ...restores.map(({ firstByteSentAt }) => firstByteSentAt),
      ].filter((time) => time !== null);
    },
    /** The undos of partial restores. */
    async listUndos(dc: Datacenter, period: TimelinePeriod, take: number) {
      const rows = await prisma.recovery.findMany({
        where: {
          ...pickScope(dc),
          undoneAt: { gte: period.from },
          ...(period.until !== null && { appliedAt: { lt: period.until } }),
        },
        orderBy: { undoneAt: "desc" },
        select: {
          id: true,
          state: true,
          undoneAt: true,
          undosJson: true,
          selectionJson: true,
          countsJson: true,
        },
      });
      return rows
        .flatMap((row) =>
          listUndos(row).map((undo, position, undos) => ({
            ...row,
            ...undo,
            position,
            isLast: position === undos.length - 1,
          })),
        )
        .filter(
          ({ at }) => new Date(at) >= period.from && (period.until === null || new Date(at) < period.until),
        )
        .sort((a, b) => b.at.localeCompare(a.at))
        .slice(0, take);
    },
  };
}
