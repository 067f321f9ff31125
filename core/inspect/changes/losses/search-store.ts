import { z } from "zod";
import type { Database, Tx } from "#core/engine/db/index.ts";
import { type Datacenter, pickScope, toScopeKey } from "#core/kernel/scope.ts";
import { defineStoredJson } from "#core/kernel/stored-json.ts";
import { liveCheck } from "../contract.ts";
import { parseKinds, toPaths } from "../rows.ts";
import type { Summary } from "../rule/amounts.ts";

/** `validUntil`: the next check is overdue from then on. */
const datedCheck = liveCheck.extend({ validUntil: z.string() });
export type StoredCheck = z.infer<typeof datedCheck>;
export const storedCheck = defineStoredJson("the result of a live check", datedCheck.nullable());
/** `seenAt` orders snapshots even if the clock was changed between them. */
export type Taken = { id: string; takenAt: Date; seenAt: Date };

/** Imported and stale snapshots can have records that the datacenter lost long ago, or never had. */
const takenBySnapkeep = { state: "verified", NOT: { mode: "file" } } as const;
const goodArchive = { state: { in: ["verified", "stale"] } } as const;
const select = { id: true, takenAt: true, seenAt: true } as const;
/** Only a history that was never searched has more. Large losses in the rest still show in the counts. */
const unsearchedMax = 100;
const betweenMax = 2_000;
const idsAtOnce = 500;

const toSearchableSnapshot = (row: Omit<Taken, "seenAt"> & { seenAt: Date | null }): Taken => ({
  ...row,
  seenAt: row.seenAt ?? row.takenAt,
});

/** Reads the snapshots and summaries that are searched for losses, and remembers how far that has come. */
export function createSearchStore({ prisma }: Database) {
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
    check: async (dc: Datacenter, tx?: Tx): Promise<StoredCheck | null> =>
      storedCheck.readOr((await findReport(dc, tx))?.checkJson ?? null, null),
    /** By `toScopeKey`. */
    checks: async (): Promise<Map<string, StoredCheck | null>> =>
      new Map(
        (await prisma.lossReport.findMany()).map((row) => [
          toScopeKey(row),
          storedCheck.readOr(row.checkJson, null),
        ]),
      ),
    putCheck: (dc: Datacenter, check: StoredCheck, tx: Tx) =>
      putReport(dc, { checkJson: JSON.stringify(check) }, tx),
    formerReports: (tx: Tx = prisma) => tx.lossReport.findMany({ where: { foundJson: { not: "null" } } }),
    clearFormerReport: (dc: Datacenter, tx: Tx) => putReport(dc, { foundJson: "null" }, tx),

    /** The snapshots that weren't searched yet, oldest first. */
    async unsearched(dc: Datacenter, seenMs: number): Promise<Taken[]> {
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
    async searchedUntil(): Promise<Map<string, string>> {
      const rows = await prisma.lossReport.findMany({
        select: { clusterId: true, datacenter: true, searchedAt: true },
      });
      return new Map(rows.map((row) => [toScopeKey(row), row.searchedAt?.toISOString() ?? ""]));
    },
    noteSearched: (dc: Datacenter, searchedAt: Date) => putReport(dc, { searchedAt }),
    /** Notes the large loss that a snapshot shows, or the restore that explains its low counts. */
    async noteShown(id: string, removalId: string | null): Promise<void> {
      if (removalId !== null) await prisma.snapshotChange.updateMany({ where: { id }, data: { removalId } });
    },

    /** The latest snapshot that Snapkeep took up to a running time. */
    async takenUntil(dc: Datacenter, seenMs: number): Promise<Taken | null> {
      const where = { ...pickScope(dc), ...takenBySnapkeep, seenAt: { lte: new Date(seenMs) } };
      const row = await prisma.snapshot.findFirst({ where, orderBy: { seenAt: "desc" }, select });
      return row && toSearchableSnapshot(row);
    },
    /** The snapshots that Snapkeep took between two times, oldest first. */
    takenBetween: (dc: Datacenter, since: Date, until: Date) =>
      prisma.snapshot.findMany({
        where: { ...pickScope(dc), ...takenBySnapkeep, takenAt: { gte: since, lte: until } },
        orderBy: { takenAt: "asc" },
        take: betweenMax,
        select,
      }),
    /** All snapshots that Snapkeep took of a datacenter, newest first. */
    allTaken: (dc: Datacenter) =>
      prisma.snapshot.findMany({
        where: { ...pickScope(dc), ...takenBySnapkeep },
        orderBy: { takenAt: "desc" },
        select,
      }),
    /** A snapshot of any origin, if its archive is good. */
    async good(id: string): Promise<Taken | null> {
      const row = await prisma.snapshot.findFirst({ where: { id, ...goodArchive }, select });
      return row && toSearchableSnapshot(row);
    },
    /** @returns whether the snapshot of one of these losses is good. */
    async restorable(losses: readonly { snapshotId: string | null }[]) {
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
    async history(dc: Datacenter, since: Date, until?: Date): Promise<(Summary & { id: string })[]> {
      const takenAt = until === undefined ? { gte: since } : { gte: since, lte: until };
      const rows = await prisma.snapshotChange.findMany({
        where: { ...pickScope(dc), isTaken: true, takenAt, beforeAt: { not: null } },
        orderBy: [{ takenAt: "desc" }, { id: "desc" }],
        select: {
          id: true,
          takenAt: true,
          removalId: true,
          kindsJson: true,
          mostlyInJson: true,
          removedFromJson: true,
        },
      });
      return rows
        .filter(
          ({ removalId }, position) => removalId === null || removalId === rows[position + 1]?.removalId,
        )
        .map((row) => ({
          id: row.id,
          takenAt: row.takenAt.toISOString(),
          kinds: parseKinds(row.kindsJson),
          mostlyIn: toPaths(row.mostlyInJson),
          removedFrom: toPaths(row.removedFromJson),
        }));
    },
  };
}
