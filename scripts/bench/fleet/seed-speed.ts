import type { Database } from "#core/engine/db/index.ts";

const pragmas = ["synchronous = OFF", "journal_mode = MEMORY", "cache_size = -500000", "threads = 2"];
/** `replica` skips the checks of foreign keys. */
const settings = {
  autovacuum: "off",
  session_replication_role: "replica",
  maintenance_work_mem: "500MB",
  max_wal_size: "8GB",
};

/** Turns off what only costs time while a history is added. On PostgreSQL, this concerns the bench's whole server. */
export async function speedUp({ prisma, dialect }: Database): Promise<void> {
  if (dialect.database === "sqlite") {
    for (const pragma of pragmas) await prisma.$queryRawUnsafe(`PRAGMA ${pragma}`);
    return;
  }
  for (const [name, value] of Object.entries(settings))
    await prisma.$executeRawUnsafe(`ALTER SYSTEM SET ${name} = '${value}'`);
  await prisma.$executeRawUnsafe("SELECT pg_reload_conf()");
}

/** The measurements run with the usual settings. */
export async function resetSpeedSettings({ prisma, dialect }: Database): Promise<void> {
  if (dialect.database === "sqlite") return void (await prisma.$queryRawUnsafe("PRAGMA journal_mode = WAL"));
  for (const sql of ["VACUUM ANALYZE", "ALTER SYSTEM RESET ALL", "SELECT pg_reload_conf()"])
    await prisma.$executeRawUnsafe(sql);
}
