import type { Database } from "../database.ts";
import type { PrismaClient } from "../generated/client.ts";
import { createTransactionGate } from "../transaction-gate.ts";
import {
  createPostgresqlConnector,
  longStatementMs,
  type PostgresqlSource,
  withConnection,
} from "./connect.ts";
import { postgresqlDialect } from "./dialect.ts";
import { addWriterLock, type WriterLease } from "./fence.ts";
import { loadDriver } from "./load-driver.ts";
import { assertServerSchemaAndKey, migratePostgresql } from "./migrations.ts";
import { withOneWriter } from "./one-writer.ts";
import { createPool } from "./pool.ts";

/** The longest that a timer can wait. The start of a transaction has its own limits, and waits out an outage. */
const foreverMs = 2 ** 31 - 1;

/**
 * Checks whether this program could take over a database that another instance uses.
 * @throws AppError `conflict` if it can't: the database is of a newer version, or encrypted with another key.
 */
export const assertCanTakeOverPostgresql = (
  options: PostgresqlSource & { migrationsFolder: string; assertKey: (storedKeyMark: string | null) => void },
): Promise<void> =>
  withConnection(options, (client) =>
    assertServerSchemaAndKey(client, { ...options, folder: options.migrationsFolder }),
  );

/**
 * Opens a PostgreSQL database, applies missing migrations from `prisma/migrations-postgresql`, and connects Prisma.
 * @throws AppError with the reason and a solution.
 */
export async function openPostgresql(
  options: PostgresqlSource & {
    migrationsFolder: string;
    /** null: a command beside the server. */
    lease: WriterLease | null;
    /** false: the database must already have this version, because another process uses it. */
    mayMigrate?: boolean;
    assertKey?: (storedKeyMark: string | null) => void;
    onWritten?: (tables: ReadonlySet<string>) => void;
    /** The limit of a statement; only for tests. */
    statementMs?: number;
  },
): Promise<Database> {
  const { url, lease, migrationsFolder: folder, assertKey, mayMigrate = true } = options;
  const { PrismaPg, getPrismaClientClass } = await loadDriver();
  const { applied, schema } = await withConnection(
    options,
    async (client) => ({
      applied: await migratePostgresql(client, { url, folder, mayMigrate, assertKey }),
      schema: client.schema,
    }),
    mayMigrate ? longStatementMs : undefined,
  );
  const gate = createTransactionGate(options.onWritten);
  const pool = await createPool(
    createPostgresqlConnector(options, options.statementMs),
    lease?.getConnectionEra ?? (() => 0),
  );
  const PrismaClientClass = getPrismaClientClass();
  const plain = new PrismaClientClass({
    adapter: addWriterLock(new PrismaPg(pool, { schema, disposeExternalPool: true }), lease),
    errorFormat: "minimal",
    transactionOptions: { maxWait: foreverMs, timeout: 30_000 },
  }) as PrismaClient;
  const prisma = withOneWriter(plain, gate);
  return {
    prisma,
    dialect: postgresqlDialect,
    transaction: (work) => prisma.$transaction(work),
    isInTransaction: () => gate.getCurrentTurnKind() === "transaction",
    migration: { applied, copy: null },
    close: () => plain.$disconnect(),
  };
}
