import type { Database } from "#core/engine/db/index.ts";

const tablesSql = {
  sqlite: `SELECT "tbl_name" AS "table", sum("pgsize") AS "bytes" FROM "sqlite_schema"
    JOIN (SELECT "name", "pgsize" FROM dbstat WHERE "aggregate" = TRUE) USING ("name") GROUP BY 1 ORDER BY 2 DESC`,
  postgresql: `SELECT relname::text AS "table", pg_total_relation_size(relid) AS "bytes" FROM pg_stat_user_tables ORDER BY 2 DESC`,
};

export type FleetSizes = Awaited<ReturnType<typeof readSizes>>;

/** The numbers of rows, and the bytes of each table with its indexes, largest first. */
export async function readSizes({ prisma, dialect }: Database) {
  const tables = await prisma.$queryRawUnsafe<{ table: string; bytes: bigint }[]>(
    tablesSql[dialect.database],
  );
  return {
    snapshots: await prisma.snapshot.count(),
    copies: await prisma.copy.count(),
    runs: await prisma.scheduleRun.count(),
    auditEntries: (await prisma.auditHead.findFirstOrThrow()).entry,
    tables: tables.map(({ table, bytes }) => ({ table, bytes: Number(bytes) })),
  };
}
