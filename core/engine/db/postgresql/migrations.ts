import { randomUUID } from "node:crypto";
import { AppError, createConflictError, toErrorCode } from "#core/kernel/errors.ts";
import { type AppliedRow, assertKnownMigrations, readMigrations } from "../migrations.ts";
import { formatDatabaseAddress } from "./address.ts";
import type { PostgresqlConnection } from "./connection.ts";
import { deniedCode, quoteIdentifier, readOnlyCode } from "./faults.ts";

const oldestVersion = 150_000;

// The table that `prisma migrate` keeps.
const migrationsTable = `CREATE TABLE IF NOT EXISTS "_prisma_migrations" (
  "id" VARCHAR(36) PRIMARY KEY NOT NULL,
  "checksum" VARCHAR(64) NOT NULL,
  "finished_at" TIMESTAMPTZ,
  "migration_name" VARCHAR(255) NOT NULL,
  "logs" TEXT,
  "rolled_back_at" TIMESTAMPTZ,
  "started_at" TIMESTAMPTZ NOT NULL DEFAULT now(),
  "applied_steps_count" INTEGER NOT NULL DEFAULT 0
)`;

/**
 * Updates a database to the latest migration in one transaction.
 * @param assertKey rejects the key mark of a database before it is changed.
 * @returns the names of the applied migrations.
 * @throws AppError `conflict` if the database is newer than this program, or if migrations are missing and `mayMigrate`
 * is false.
 */
export async function migratePostgresql(
  client: PostgresqlConnection,
  options: {
    url: string;
    folder: string;
    mayMigrate: boolean;
    assertKey?: (storedKeyMark: string | null) => void;
  },
): Promise<string[]> {
  const address = formatDatabaseAddress(options.url);
  await assertServerVersionAndEncoding(client, address);
  const knownMigrations = readMigrations(options.folder);
  await client.query("BEGIN");
  try {
    await client.query(
      `SET LOCAL search_path = ${quoteIdentifier(client.schema)}; SET LOCAL statement_timeout = 0`,
    );
    const applied = await listAppliedMigrations(client);
    assertKnownMigrations(applied, knownMigrations, address);
    const appliedNames = new Set(applied.map((row) => row.migration_name));
    const pending = knownMigrations.filter((migration) => !appliedNames.has(migration.name));
    if (pending.length > 0 && !options.mayMigrate)
      throw createConflictError(
        applied.length === 0
          ? `No Snapkeep data in ${address}. Start the server once.`
          : `The data in ${address} is from an earlier version of Snapkeep. Start or restart the server with this version first.`,
      );
    if (pending.length > 0) {
      options.assertKey?.(applied.length === 0 ? null : await readKeyMark(client));
      await client.query(migrationsTable);
    }
    for (const { name, sql, checksum } of pending) {
      await client.query(sql).catch((cause: Error) => {
        // `faults.ts` has better advice for these errors.
        if (applied.length === 0 && [deniedCode, readOnlyCode].includes(toErrorCode(cause))) throw cause;
        throw new AppError(
          "conflict",
          `Migration ${name} failed: ${cause.message}. The database ${address} was not changed.`,
          { cause },
        );
      });
      await client.query(
        `INSERT INTO "_prisma_migrations" (id, checksum, finished_at, migration_name, applied_steps_count) VALUES ($1, $2, now(), $3, 1)`,
        [randomUUID(), checksum, name],
      );
    }
    await client.query("COMMIT");
    return pending.map(({ name }) => name);
  } catch (error) {
    await client.query("ROLLBACK").catch(() => undefined);
    throw error;
  }
}

/** @throws AppError `conflict` if this program couldn't use the database: it is newer, or has another key. */
export async function assertServerSchemaAndKey(
  client: PostgresqlConnection,
  options: { url: string; folder: string; assertKey: (storedKeyMark: string | null) => void },
): Promise<void> {
  await assertServerVersionAndEncoding(client, formatDatabaseAddress(options.url));
  const applied = await listAppliedMigrations(client);
  assertKnownMigrations(applied, readMigrations(options.folder), formatDatabaseAddress(options.url));
  if (applied.length > 0) options.assertKey(await readKeyMark(client));
}

export async function assertServerVersionAndEncoding(
  client: Pick<PostgresqlConnection, "query">,
  address: string,
): Promise<void> {
  const { rows } = await client.query<{ version: string; number: string; encoding: string }>(
    `SELECT current_setting('server_version') AS "version", current_setting('server_version_num') AS "number",
      current_setting('server_encoding') AS "encoding"`,
  );
  const [server = { version: "", number: "0", encoding: "" }] = rows;
  if (Number(server.number) < oldestVersion)
    throw createConflictError(`Snapkeep requires PostgreSQL 15 or later. ${address} runs ${server.version}.`);
  if (server.encoding !== "UTF8")
    throw createConflictError(
      `The database ${address} has the encoding ${server.encoding}. Create it with ENCODING 'UTF8' TEMPLATE template0.`,
    );
}

async function listAppliedMigrations(client: PostgresqlConnection): Promise<AppliedRow[]> {
  // Another program can have this table in another schema.
  const table = `${quoteIdentifier(client.schema)}."_prisma_migrations"`;
  const { rows } = await client.query(`SELECT to_regclass($1) IS NOT NULL AS "exists"`, [table]);
  if (rows[0]?.exists !== true) return [];
  const appliedResult = await client.query<AppliedRow>(
    `SELECT migration_name, checksum FROM ${table} WHERE rolled_back_at IS NULL ORDER BY migration_name`,
  );
  return appliedResult.rows;
}

async function readKeyMark(client: PostgresqlConnection): Promise<string | null> {
  const { rows } = await client.query<{ value: string }>(
    `SELECT "value" FROM "Setting" WHERE "key" = 'key.mark'`,
  );
  return rows[0]?.value ?? null;
}
