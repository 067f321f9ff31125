import { execFileSync } from "node:child_process";
import { createHash } from "node:crypto";
import { cpSync, existsSync, mkdirSync, rmSync } from "node:fs";
import path from "node:path";
import Sqlite from "better-sqlite3";
import { type Database, openDatabase } from "#core/engine/db/index.ts";
import { numberPlaceholders } from "#core/engine/db/postgresql/number-placeholders.ts";
import { openPostgresql } from "#core/engine/db/postgresql/open.ts";
import { layFreshRecords, migrationsFolder } from "./fresh-records.ts";
import { askPostgres } from "./servers/postgres.ts";
import { StopWaiting, waitFor } from "./wait-for.ts";

/** The empty, migrated database that new ones are copied from. */
export const templateName = "snapkeep_template";
export const postgresqlMigrations = path.resolve("prisma", "migrations-postgresql");
/** The address of a PostgreSQL server, if this run tests with one. */
const server = process.env.TEST_POSTGRESQL ?? "";
export const isOnPostgresql = server !== "";

const databases = new Set<string>();

/** The address of the database that belongs to a data folder. The same folder has the same one in each process. */
export function databaseUrlOf(dataFolder: string): string {
  const name = `test_${createHash("sha256").update(path.resolve(dataFolder)).digest("hex").slice(0, 24)}`;
  return new URL(name, server).href;
}

/** Creates the database of a data folder, as after a first start. */
export function createTestDatabase(dataFolder: string): void {
  const url = databaseUrlOf(dataFolder);
  if (databases.has(url)) return;
  databases.add(url);
  psql(server, `CREATE DATABASE "${nameOf(url)}" TEMPLATE "${templateName}"`);
}

/** Replaces the database of a data folder by a copy of another one's, which may be in use. */
export function copyTestDatabase(from: string, to: string): void {
  mkdirSync(to, { recursive: true });
  if (!isOnPostgresql) {
    for (const name of ["snapkeep.db", "snapkeep.db-wal", "snapkeep.db-shm"]) {
      rmSync(path.join(to, name), { force: true });
      if (existsSync(path.join(from, name))) cpSync(path.join(from, name), path.join(to, name));
    }
    return;
  }
  const url = databaseUrlOf(to);
  databases.add(url);
  psql(server, `DROP DATABASE IF EXISTS "${nameOf(url)}" WITH (FORCE); CREATE DATABASE "${nameOf(url)}";`);
  psql(
    url,
    execFileSync(programOf("pg_dump"), [databaseUrlOf(from)], { encoding: "utf8", maxBuffer: 2 ** 28 }),
  );
}

/** Removes the databases created by the tests of a file. */
export function dropTestDatabases(): void {
  const drops = [...databases].map((url) => `DROP DATABASE IF EXISTS "${nameOf(url)}" WITH (FORCE);`);
  databases.clear();
  if (drops.length > 0) psql(server, drops.join("\n"));
}

const nameOf = (url: string): string => new URL(url).pathname.slice(1);
const programOf = (name: string): string => path.join(process.env.POSTGRESQL_BIN ?? "", name);

/** This is synchronous, because data folders are created synchronously. */
function psql(url: string, input: string): void {
  execFileSync(programOf("psql"), ["-q", "-X", "-v", "ON_ERROR_STOP=1", url], {
    input: `SET client_min_messages = warning; ${input}`,
    stdio: ["pipe", "ignore", "inherit"],
  });
}

type OpenOptions = {
  /** Another process has created it. */
  isCreated?: boolean;
  onWritten?: (tables: ReadonlySet<string>) => void;
};

/** Opens the database of a data folder without a server of Snapkeep. */
export async function openTestDatabase(
  dataFolder: string,
  { isCreated = false, ...options }: OpenOptions = {},
): Promise<Database> {
  if (!isOnPostgresql) {
    const file = path.join(dataFolder, "snapkeep.db");
    if (!existsSync(file)) layFreshRecords(file);
    return openDatabase({ file, migrationsFolder, ...options });
  }
  if (!isCreated) createTestDatabase(dataFolder);
  const url = databaseUrlOf(dataFolder);
  return openPostgresql({ url, migrationsFolder: postgresqlMigrations, lease: null, ...options });
}

/**
 * Reads or changes the database of a data folder behind Snapkeep's back.
 * @param text SQL for both databases, with `?` for values
 */
export async function askRecords<Row extends Record<string, unknown>>(
  dataFolder: string,
  text: string,
  ...values: unknown[]
): Promise<Row[]> {
  if (isOnPostgresql) return askPostgres<Row>(databaseUrlOf(dataFolder), numberPlaceholders(text), values);
  return withRecordsFile(dataFolder, (db) => {
    const statement = db.prepare(text);
    if (statement.reader) return statement.all(...values) as Row[];
    statement.run(...values);
    return [];
  });
}

/**
 * Runs `work` on the SQLite file of a data folder, and repeats it while the file is locked. The driver's own waiting
 * blocks the event loop, so a transaction of a Snapkeep in this process could never end.
 * @param work one statement or one transaction
 */
export async function withRecordsFile<T>(dataFolder: string, work: (db: Sqlite.Database) => T): Promise<T> {
  const db = new Sqlite(path.join(dataFolder, "snapkeep.db"), { timeout: 0 });
  const attempt = async () => {
    try {
      return { result: work(db) };
    } catch (error) {
      const isLocked = error instanceof Sqlite.SqliteError && error.code.startsWith("SQLITE_BUSY");
      throw isLocked ? error : new StopWaiting(error as Error);
    }
  };
  try {
    return (await waitFor("the database to be unlocked", attempt, { intervalMs: 5 })).result;
  } finally {
    db.close();
  }
}
