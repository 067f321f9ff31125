import { z } from "zod";
import { countRowAsBookkeeping, type Database, type Tx } from "#core/engine/db/index.ts";
import { type Datacenter, pickScope, toScopeKey } from "#core/kernel/operations/scope.ts";
import { defineStoredJson } from "#core/kernel/stored-json.ts";
import { deletionCheckSchema } from "../contract.ts";
import { parseKindChanges, parsePathChanges } from "../rows.ts";
import type { SummaryAmounts } from "../rule/amounts.ts";

/** `validUntil`: the next check is overdue from then on. */
const datedCheck = deletionCheckSchema.extend({ validUntil: z.string() });
export type StoredDeletionCheck = z.infer<typeof datedCheck>;
export const storedDeletionCheck = defineStoredJson("the result of a live check", datedCheck.nullable());
/** `seenAt` orders snapshots even if the clock was changed between them. */
export type SearchableSnapshot = { id: string; takenAt: Date; seenAt: Date };

/** Imported and stale snapshots can have records that the datacenter lost long ago, or never had. */
const takenBySnapkeep = { state: "verified", NOT: { mode: "file" } } as const;
const goodArchive = { state: { in: ["verified", "stale"] } } as const;
const select = { id: true, takenAt: true, seenAt: true } as const;
/** Only a history that was never searched has more. Large losses in the rest still show in the counts. */
const unsearchedMax = 100;
const betweenMax = 2_000;
const idsAtOnce = 500;

const toSearchableSnapshot = (
  row: Omit<SearchableSnapshot, "seenAt"> & { seenAt: Date | null },
): SearchableSnapshot => ({
  ...row,
  seenAt: row.seenAt ?? row.takenAt,
});

/** Reads the snapshots and summaries that are searched for losses, and remembers how far that has come. */
export function createSearchStore(db: Database) {
  const { prisma } = db;
  const findReport = (dc: Datacenter, tx: Tx = prisma) =>
    tx.lossReport.findUnique({ where: { clusterId_datacenter: pickScope(dc) } });
  const putReport = (
    dc: Datacenter,
    update: { checkJson?: string; foundJson?: string; searchedAt?: Date },
    tx: Tx = prisma,
  ) =>
    tx.lossReport.upsert({
      where: { clusterId_datacenter: pickScope(dc) },
      create: { ...pickScope(dc), checkJson: "null", foundJson: "null", ...update },
      update,
    });

  return {
    findDeletionCheck: async (dc: Datacenter, tx?: Tx): Promise<StoredDeletionCheck | null> =>
      storedDeletionCheck.readOr((await findReport(dc, tx))?.checkJson ?? null, null),
    /** By `toScopeKey`. */
    listDeletionChecks: async (): Promise<Map<string, StoredDeletionCheck | null>> =>
      new Map(
        (await prisma.lossReport.findMany()).map((row) => [
          toScopeKey(row),
          storedDeletionCheck.readOr(row.checkJson, null),
        ]),
      ),
    saveDeletionCheck: (dc: Datacenter, check: StoredDeletionCheck, tx: Tx) =>
      putReport(dc, { checkJson: JSON.stringify(check) }, tx),
    /** For a check with the same result as the one before it. */
    async renewDeletionCheck(dc: Datacenter, check: StoredDeletionCheck, tx: Tx): Promise<void> {
      await putReport(dc, { checkJson: JSON.stringify(check) }, tx);
      countRowAsBookkeeping(db);
    },
    listFormerReports: (tx: Tx = prisma) => tx.lossReport.findMany({ where: { foundJson: { not: "null" } } }),
    clearFormerReport: (dc: Datacenter, tx: Tx) => putReport(dc, { foundJson: "null" }, tx),

    /** The snapshots that weren't searched yet, oldest first. */
    async listUnsearchedSnapshots(dc: Datacenter, seenMs: number): Promise<SearchableSnapshot[]> {
      const searchedMs = (await findReport(dc))?.searchedAt?.getTime() ?? 0;
      // A time in the future is from a wrong clock before the running time was recorded.
      const isAhead = searchedMs > seenMs;
      const rows = await prisma.snapshot.findMany({
        where: {
          ...pickScope(dc),
          ...takenBySnapkeep,
          seenAt: { gt: new Date(isAhead ? 0 : searchedMs), lte: new Date(seenMs) },
        },
        orderBy: { seenAt: "desc" },
        take: isAhead ? 1 : unsearchedMax,
        select,
      });
      return rows.reverse().map(toSearchableSnapshot);
    },
    /** By `toScopeKey`: the `seenAt` of the last snapshot that was searched in each datacenter. */
    async readSearchedUntil(): Promise<Map<string, string>> {
      const rows = await prisma.lossReport.findMany({
        select: { clusterId: true, datacenter: true, searchedAt: true },
      });
      return new Map(rows.map((row) => [toScopeKey(row), row.searchedAt?.toISOString() ?? ""]));
    },
    markSearched: (dc: Datacenter, searchedAt: Date) => putReport(dc, { searchedAt }),
    /** Notes the large loss that a snapshot shows, or the restore that explains its low counts. */
    async linkSummaryToLargeLoss(id: string, largeLossId: string | null): Promise<void> {
      if (largeLossId !== null)
        await prisma.snapshotChange.updateMany({ where: { id }, data: { removalId: largeLossId } });
    },

    /** The latest snapshot that Snapkeep took up to a running time. */
    async findLatestTakenUntil(dc: Datacenter, seenMs: number): Promise<SearchableSnapshot | null> {
      const where = { ...pickScope(dc), ...takenBySnapkeep, seenAt: { lte: new Date(seenMs) } };
      const row = await prisma.snapshot.findFirst({ where, orderBy: { seenAt: "desc" }, select });
      return row && toSearchableSnapshot(row);
    },
    /** The ID of the last snapshot that Snapkeep took before a time. It may have been deleted since. */
    async findLastSummarizedId(dc: Datacenter, before: Date): Promise<string | null> {
      const where = { ...pickScope(dc), isTaken: true, takenAt: { lt: before } };
      const row = await prisma.snapshotChange.findFirst({
        where,
        orderBy: { takenAt: "desc" },
        select: { id: true },
      });
      return row?.id ?? null;
    },
    hasFailedSnapshotSince: async (dc: Datacenter, since: Date): Promise<boolean> =>
      (await prisma.snapshot.count({
        where: { ...pickScope(dc), state: "failed", takenAt: { gte: since } },
      })) > 0,
    /** The snapshots that Snapkeep took between two times, oldest first. */
    listTakenBetween: (dc: Datacenter, since: Date, until: Date) =>
      prisma.snapshot.findMany({
        where: { ...pickScope(dc), ...takenBySnapkeep, takenAt: { gte: since, lte: until } },
        orderBy: { takenAt: "asc" },
        take: betweenMax,
        select,
      }),
    /** All snapshots that Snapkeep took of a datacenter, newest first. */
    listAllTaken: (dc: Datacenter) =>
      prisma.snapshot.findMany({
        where: { ...pickScope(dc), ...takenBySnapkeep },
        orderBy: { takenAt: "desc" },
        select,
      }),
    /** A snapshot of any origin, if its archive is good. */
    async findGoodSnapshot(id: string): Promise<SearchableSnapshot | null> {
      const row = await prisma.snapshot.findFirst({ where: { id, ...goodArchive }, select });
      return row && toSearchableSnapshot(row);
    },
    /** @returns whether the snapshot of one of these losses is good. */
    async loadRestorablePredicate(losses: readonly { snapshotId: string | null }[]) {
      const ids = [...new Set(losses.map(({ snapshotId }) => snapshotId).filter((id) => id !== null))];
      const goodSnapshotIds = new Set<string | null>();
      for (let from = 0; from < ids.length; from += idsAtOnce) {
        const where = { id: { in: ids.slice(from, from + idsAtOnce) }, ...goodArchive };
        for (const { id } of await prisma.snapshot.findMany({ where, select: { id: true } }))
          goodSnapshotIds.add(id);
      }
      return ({ snapshotId }: { snapshotId: string | null }): boolean => goodSnapshotIds.has(snapshotId);
    },

    /** The summaries that show which deletions are recurring, newest first, without the first one of a large loss or a restore. */
    async listSummaries(
      dc: Datacenter,
      since: Date,
      until?: Date,
    ): Promise<(SummaryAmounts & { id: string })[]> {
      const takenAt = until === undefined ? { gte: since } : { gte: since, lte: until };
      const rows = await prisma.snapshotChange.findMany({
        where: { ...pickScope(dc), isTaken: true, takenAt, beforeAt: { not: null } },
        orderBy: [{ takenAt: "desc" }, { id: "desc" }],
        select: {
          id: true,
          takenAt: true,
          removalId: true,
          kindsJson: true,
          removedFromJson: true,
        },
      });
      return rows
        .filter(
          ({ removalId: largeLossId }, position) =>
            largeLossId === null || largeLossId === rows[position + 1]?.removalId,
        )
        .map((row) => ({
          id: row.id,
          takenAt: row.takenAt.toISOString(),
          kinds: parseKindChanges(row.kindsJson),
          removedFrom: parsePathChanges(row.removedFromJson),
        }));
    },
  };
}
