import type { Database } from "../database.ts";

/** The object IDs of the database and of a table. A replica has the same ones, but a restored dump or a template doesn't. */
export async function readPostgresqlIdentity({ prisma }: Database): Promise<string> {
  const [row] = await prisma.$queryRaw<{ identity: string }[]>`
    SELECT "oid" || '/' || CAST(CAST('"Setting"' AS regclass) AS oid) AS "identity"
    FROM pg_catalog.pg_database WHERE "datname" = current_database()`;
  return row?.identity ?? "";
}
