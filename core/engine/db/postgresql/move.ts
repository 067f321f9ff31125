import { createConflictError } from "#core/kernel/errors.ts";
import { formatDatabaseAddress } from "./address.ts";
import { longStatementMs, type PostgresqlSource, withConnection } from "./connect.ts";
import type { PostgresqlConnection } from "./connection.ts";
import { copyRowsFromSqlite, hasSnapkeepData } from "./copy-rows.ts";

const movingKey = "records.moving";
/** A server can be started on the copy of an interrupted move, and then adds data. Its lease leaves the row `beat`. */
const findUnusedCopy = `
SELECT 1 FROM "Setting" WHERE "key" = $1 AND NOT EXISTS (SELECT 1 FROM "Lease" WHERE "name" = 'beat')`;

/**
 * Copies a SQLite database to an empty, migrated PostgreSQL database: all rows or none. Until `confirm` is called, the
 * next attempt starts again, unless a server has used the database.
 * @throws AppError `conflict` if the target contains data of Snapkeep.
 */
export async function copyToPostgresql(
  file: string,
  source: PostgresqlSource,
): Promise<{ counts: Record<string, number>; confirm(): Promise<void> }> {
  const runWithConnection = <T>(work: (client: PostgresqlConnection) => Promise<T>) =>
    withConnection(source, work, longStatementMs);
  const runInTransaction = <T>(work: (client: PostgresqlConnection) => Promise<T>): Promise<T> =>
    runWithConnection(async (client) => {
      await client.query("BEGIN");
      const result = await work(client);
      await client.query("COMMIT");
      return result;
    });
  const counts = await runInTransaction(async (client) => {
    const { rowCount } = await client.query(findUnusedCopy, [movingKey]);
    if (rowCount === 1) await truncateTables(client);
    else if (await hasSnapkeepData(client))
      throw createConflictError(
        `${formatDatabaseAddress(source.url)} already contains Snapkeep data. Create an empty database for the move.`,
      );
    const filled = await copyRowsFromSqlite(file, client);
    await client.query(`INSERT INTO "Setting" ("key", "value") VALUES ($1, $2)`, [movingKey, file]);
    return filled;
  });
  // PostgreSQL does this on its own, but later. Until then, a page of a long history takes four times as long.
  await runWithConnection((client) => client.query("VACUUM (ANALYZE)"));
  return {
    counts,
    confirm: () =>
      runInTransaction(
        async (client) => void (await client.query(`DELETE FROM "Setting" WHERE "key" = $1`, [movingKey])),
      ),
  };
}

/** Removes the rows of an interrupted copy. */
async function truncateTables(client: PostgresqlConnection): Promise<void> {
  const { rows } = await client.query<{ name: string }>(
    `SELECT format('%I', tablename) AS "name" FROM pg_tables
      WHERE schemaname = current_schema() AND tablename NOT IN ('_prisma_migrations', 'Lease')`,
  );
  await client.query(`TRUNCATE ${rows.map(({ name }) => name).join(", ")}`);
}
