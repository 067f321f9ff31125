import { mkdirSync } from "node:fs";
import path from "node:path";
import { PrismaBetterSqlite3 } from "@prisma/adapter-better-sqlite3";
import { makePrivateIfOwn } from "#core/kernel/files/owner.ts";
import type { OperationContext } from "#core/kernel/operations/operation.ts";
import { type Prisma, PrismaClient } from "./generated/client.ts";
import { applyMigrations, assertMigrated } from "./migrations.ts";
import { busyTimeoutMs } from "./retry-while-locked.ts";
import type { SqlDialect } from "./sql-dialect.ts";
import { sqliteDialect } from "./sqlite-dialect.ts";
import { addStatementCache } from "./statement-cache.ts";
import { createTransactionGate, gateStatements, gateTransactions } from "./transaction-gate.ts";

/** The client or one of its open transactions. */
export type Tx = Prisma.TransactionClient;
export type TableName = Prisma.ModelName;
/** The context for the `run` function of every operation. */
export type OperationRunContext = OperationContext<Tx>;

export type Database = {
  prisma: PrismaClient;
  /** The differences of this database for SQL that works on both. */
  dialect: SqlDialect;
  /** Runs `work` in a transaction: all changes are committed, or none. */
  transaction<T>(work: (tx: Tx) => Promise<T>): Promise<T>;
  /** Whether the caller is inside a transaction. */
  isInTransaction: () => boolean;
  migration: { applied: string[]; copy: string | null };
  close(): Promise<void>;
};

/**
 * Opens or creates the SQLite file, applies missing migrations from `prisma/migrations`, and connects Prisma.
 * @throws AppError `conflict` if the file is from a newer version.
 */
export async function openDatabase(options: {
  file: string;
  migrationsFolder: string;
  /** false: the file must already have this version, because another process uses it. */
  mayMigrate?: boolean;
  /** Throws if the file was encrypted with another key, before it is migrated. null: the file has no key yet. */
  assertKey?: (storedKeyMark: string | null) => void;
  /** Called after each commit of this process, with the written tables. */
  onWritten?: (tables: ReadonlySet<string>) => void;
}): Promise<Database> {
  mkdirSync(path.dirname(options.file), { recursive: true, mode: 0o700 });
  if (options.mayMigrate === false) assertMigrated(options.file, options.migrationsFolder);
  const migration = applyMigrations(options.file, options.migrationsFolder, options.assertKey);
  // The file contains encrypted tokens and password hashes, so only its owner may read it.
  makePrivateIfOwn(options.file);
  const gate = createTransactionGate(options.onWritten);
  const adapter = gateTransactions(
    addStatementCache(new PrismaBetterSqlite3({ url: `file:${options.file}`, timeout: busyTimeoutMs })),
    gate,
  );
  const client = new PrismaClient({
    adapter,
    // Otherwise Prisma records the source of each query for a message that is never shown.
    errorFormat: "minimal",
    // SQLite allows one writer. Others wait instead of failing.
    transactionOptions: { maxWait: 20_000, timeout: 30_000 },
  });
  const prisma = gateStatements(client, gate);
  // better-sqlite3 lowers `synchronous` in WAL mode, so a power failure could undo a committed write.
  await prisma.$queryRawUnsafe("PRAGMA synchronous = FULL");
  await prisma.$queryRawUnsafe("PRAGMA foreign_keys = ON");
  return {
    prisma,
    dialect: sqliteDialect,
    transaction: (work) => prisma.$transaction(work),
    isInTransaction: () => gate.getCurrentTurnKind() === "transaction",
    migration,
    close: () => prisma.$disconnect(),
  };
}
