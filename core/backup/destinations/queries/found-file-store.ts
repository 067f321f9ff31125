import type { Database, Tx } from "#core/engine/db/index.ts";
import { parseTransientJson } from "#core/kernel/stored-json.ts";
import { toCopyId } from "../copying/copy-row.ts";
import type { CopyRecord, DestinationRecord } from "../store.ts";

export type FoundFileStore = ReturnType<typeof createFoundFileStore>;

const batchSize = 500;
const comparedColumns = ["id", "snapshotId", "objectName", "state"] as const;
export type KnownObject = Pick<CopyRecord, (typeof comparedColumns)[number]> & {
  bytes: number;
  copiedAt: string | null;
  hasLeft: boolean;
};

/** The queries for comparing a destination with the database, and the rows of files that Snapkeep found there. */
export function createFoundFileStore({ prisma, dialect }: Database) {
  /** As one JSON text, which is many times faster than Prisma's objects. */
  async function readKnownObjectsByCopyIds(ids: readonly string[]): Promise<KnownObject[]> {
    const row = dialect.jsonObject({
      ...Object.fromEntries(comparedColumns.map((name) => [name, `"${name}"`])),
      bytes: '"bytes"',
      copiedAt: dialect.jsonTime('"copiedAt"'),
      hasLeft: dialect.jsonFlag('"leftAt" IS NOT NULL'),
    });
    const [jsonRow] = await prisma.$queryRawUnsafe<{ json: string }[]>(
      `SELECT ${dialect.jsonText(dialect.jsonList(row))} AS "json" FROM "Copy" WHERE "id" IN (${dialect.texts("?")})`,
      JSON.stringify(ids),
    );
    return parseTransientJson(jsonRow?.json ?? "[]");
  }

  return {
    readKnownObjectsByCopyIds,
    /** The known objects in a destination, except for some IDs. */
    async *listKnownObjects(destinationId: string, except: ReadonlySet<string>): AsyncGenerator<KnownObject> {
      for (let after = ""; ;) {
        // IDs begin with the destination's, so this reads a range of the primary key.
        const id = { gt: after || `${destinationId}/`, lt: `${destinationId}0` };
        const rows = await prisma.copy.findMany({
          where: { id },
          orderBy: { id: "asc" },
          select: { id: true },
          take: batchSize,
        });
        const ids = rows.map((row) => row.id).filter((copyId) => !except.has(copyId));
        if (ids.length > 0) yield* await readKnownObjectsByCopyIds(ids);
        if (rows.length < batchSize) return;
        after = rows.at(-1)?.id ?? "";
      }
    },
    /** Whether a copy or a found file has this name, or is below it. Deleted copies and passed-over files don't count. */
    async hasObjectsIn(destinationId: string, folder: string): Promise<boolean> {
      const start = `${folder}/`;
      const rows = await prisma.$queryRaw<{ id: string }[]>`
        SELECT "id" FROM "Copy" WHERE "destinationId" = ${destinationId} AND "state" <> 'expired'
          AND substr("objectName" || '/', 1, length(CAST(${start} AS TEXT))) = ${start} LIMIT 1`;
      return rows.length > 0;
    },
    /** What the database says about the snapshot that a file is named after. `found`: it isn't accepted yet. */
    async readSnapshotStatus(destinationId: string, id: string) {
      if ((await prisma.copy.count({ where: { id: toCopyId(destinationId, id) } })) > 0) return "has a row";
      const row = await prisma.snapshot.findUnique({
        where: { id },
        select: { archiveSha256: true, foundIn: true },
      });
      if (row?.archiveSha256) return row.foundIn === null ? "in the history" : "found";
      return (await prisma.deletion.count({ where: { id } })) > 0 ? "deleted" : "unknown";
    },
    /** For a snapshot that left the history only because its file or destination did. */
    forgetDeletion: (id: string) => prisma.deletion.deleteMany({ where: { id } }),
    put: ({ id, ...row }: FoundFileRow, tx: Tx = prisma) =>
      tx.copy.upsert({ where: { id }, create: { id, ...row }, update: row }),
    async removeRows(ids: readonly string[]): Promise<void> {
      for (let at = 0; at < ids.length; at += batchSize)
        await prisma.copy.deleteMany({ where: { id: { in: ids.slice(at, at + batchSize) } } });
    },
    /** Snapshots without a local archive or a known copy. */
    listSnapshotsWithoutArchive: () =>
      prisma.$queryRaw<{ id: string; foundIn: string | null }[]>`
        SELECT "id", "foundIn" FROM "Snapshot" WHERE "awayAt" IS NOT NULL AND "state" IN ('verified', 'stale')
          AND NOT EXISTS (SELECT 1 FROM "Copy" WHERE "snapshotId" = "Snapshot"."id") LIMIT ${batchSize}`,
    noteSearch: ({ id, adopts }: DestinationRecord, at: Date, searchText: string | null) =>
      prisma.destination.updateMany({
        where: { id },
        data: { searchText, ...(adopts && { searchedAt: at }) },
      }),
  };
}

export type FoundFileRow = Omit<
  CopyRecord,
  | "attempts"
  | "nextTryAt"
  | "version"
  | "lockedUntil"
  | "isStale"
  | "isScripted"
  | "isAfterRestore"
  | "isLockFinal"
>;
