import { type Database, readInPages } from "#core/engine/db/index.ts";
import { missingArchiveCode, statesWithArchive } from "../contract.ts";
import { isKeptSql } from "./page-sql.ts";
import { withArchiveFilter } from "./row-filters.ts";
import { createSqlQueries } from "./sql-queries.ts";

const idsAtOnce = 5_000;
const hasCopySql = `EXISTS (SELECT 1 FROM "Copy" WHERE "snapshotId" = "Snapshot"."id"
  AND ("state" = 'good' OR ("state" IN ('waiting', 'copying') AND "copiedAt" IS NOT NULL)))`;
const localArchives = { ...withArchiveFilter, awayAt: null };
const missingArchives = { state: "corrupt", failureCode: missingArchiveCode } as const;

/** Which archives should be on the archive disk, and which of them are due to be verified. */
export function createIntegrityStore(db: Database) {
  const { prisma, dialect } = db;
  const { queryRows, queryJson } = createSqlQueries(prisma);

  return {
    /**
     * The local archive that was verified longest ago, or never; null: all were verified since `before`. Times in the
     * future are invalid, because the clock was wrong. Missing archives can't be verified, so they don't hold up others.
     */
    findNextArchiveToVerify: (before: Date, now: Date) =>
      prisma.snapshot.findFirst({
        where: {
          ...localArchives,
          NOT: missingArchives,
          OR: [{ checkedAt: null }, { checkedAt: { lt: before } }, { checkedAt: { gt: now } }],
        },
        orderBy: { checkedAt: { sort: "asc", nulls: "first" } },
        select: { id: true, archiveBytes: true },
      }),
    /** Snapshots whose archive is missing or damaged. */
    readUnusablePages: () => readInPages((page) => prisma.snapshot.findMany(page({ state: "corrupt" }))),
    /** The first verification doesn't count, or many new snapshots would leave nothing of the daily limit. */
    async sumBytesReadSince(time: Date, now: Date): Promise<number> {
      const readAgain = [
        { verifiedAt: null },
        { NOT: { checkedAt: { equals: prisma.snapshot.fields.verifiedAt } } },
      ];
      const where = { ...withArchiveFilter, checkedAt: { gte: time, lte: now }, OR: readAgain };
      const { _sum } = await prisma.snapshot.aggregate({ where, _sum: { archiveBytes: true } });
      return Number(_sum.archiveBytes ?? 0n);
    },

    /** Snapshots that should have a local archive. */
    async *readLocalArchivePages(rowsAtOnce?: number) {
      const select = { id: true, archiveBytes: true, state: true } as const;
      // With the states in the query, SQLite would use their index, and sort all rows for each page.
      for await (const rows of readInPages(
        (page) => prisma.snapshot.findMany({ ...page({ awayAt: null }), select }),
        rowsAtOnce,
      )) {
        const keptRows = rows.filter(({ state }) => statesWithArchive.includes(state));
        if (keptRows.length > 0) yield keptRows;
      }
    },
    /** Whether a snapshot has a copy that is good or waits to be verified. */
    hasCopy: async (id: string): Promise<boolean> =>
      (
        await queryRows({
          text: `SELECT "id" FROM "Snapshot" WHERE "id" = ? AND ${hasCopySql}`,
          params: [id],
        })
      ).length > 0,
    /**
     * For a new archive folder: marks snapshots as remote-only if their archive isn't in `present`, and they have a copy
     * that is good or waits to be verified.
     */
    markAbsentAsRemoteOnly: (now: Date, present: readonly string[]) =>
      prisma.$executeRawUnsafe(
        `UPDATE "Snapshot" SET "awayAt" = ? WHERE "awayAt" IS NULL AND "state" IN ('verified', 'stale') AND "id" NOT IN (${dialect.texts("?")})
          AND ${hasCopySql}`,
        now,
        JSON.stringify(present),
      ),
    /** Snapshots that exist only as copies. As one text, because there may be a hundred thousand. */
    async listRemoteOnlyIds(): Promise<ReadonlySet<string>> {
      const text = `SELECT ${dialect.jsonText(dialect.jsonList('"id"'))} AS "json" FROM "Snapshot"
        WHERE "awayAt" IS NOT NULL AND ${isKeptSql}`;
      return new Set((await queryJson<string[]>({ text, params: [] })).flat());
    },
    /** Which of these IDs have no row. */
    async listIdsWithoutRow(ids: readonly string[]): Promise<string[]> {
      const text = `SELECT "value" FROM (${dialect.texts("?")}) AS "given"
        WHERE NOT EXISTS (SELECT 1 FROM "Snapshot" WHERE "Snapshot"."id" = "given"."value")`;
      const batches: { value: string }[][] = [];
      for (let at = 0; at < ids.length; at += idsAtOnce)
        batches.push(await queryRows({ text, params: [JSON.stringify(ids.slice(at, at + idsAtOnce))] }));
      return batches.flat().map(({ value }) => value);
    },
  };
}
