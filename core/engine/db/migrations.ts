import { hash, randomUUID } from "node:crypto";
import { existsSync, readdirSync, readFileSync, rmSync, statSync } from "node:fs";
import path from "node:path";
import type Sqlite from "better-sqlite3";
import { AppError, createConflictError, toErrorMessage } from "#core/kernel/errors.ts";
import { copyOpenDatabase } from "./copy.ts";
import { isSqliteDamaged, toFileOpenError } from "./file-errors.ts";
import { openSqlite } from "./open-sqlite.ts";
import { readSqliteKeyMark } from "./stored-key-mark.ts";

type Migration = { name: string; sql: string; checksum: string };
export type AppliedRow = { migration_name: string; checksum: string };

// The table of `prisma migrate`, so that `migrate status` also works.
const migrationsTable = `CREATE TABLE IF NOT EXISTS "_prisma_migrations" (
  "id" TEXT PRIMARY KEY NOT NULL,
  "checksum" TEXT NOT NULL,
  "finished_at" DATETIME,
  "migration_name" TEXT NOT NULL,
  "logs" TEXT,
  "rolled_back_at" DATETIME,
  "started_at" DATETIME NOT NULL DEFAULT current_timestamp,
  "applied_steps_count" INTEGER UNSIGNED NOT NULL DEFAULT 0
)`;

/** Reads `prisma/migrations/<time>_<name>/migration.sql` in order of their names. */
export function readMigrations(folder: string): Migration[] {
  return readdirSync(folder)
    .filter((name) => /^\d{14}_/.test(name))
    .sort()
    .map((name) => {
      const sql = readFileSync(path.join(folder, name, "migration.sql"), "utf8");
      return { name, sql, checksum: hash("sha256", sql) };
    });
}

export function assertKnownMigrations(
  applied: AppliedRow[],
  knownMigrations: Migration[],
  file: string,
): void {
  const names = new Map(knownMigrations.map((migration) => [migration.name, migration]));
  for (const row of applied) {
    const migration = names.get(row.migration_name);
    if (migration === undefined) {
      throw createConflictError(
        `The database ${file} was created by a newer version of Snapkeep (unknown migration ${row.migration_name}). Start that version, or restore the copy made before the upgrade.`,
      );
    }
    if (migration.checksum !== row.checksum) {
      throw createConflictError(
        `Migration ${row.migration_name} was changed after it was applied to ${file}. Install an unmodified version of Snapkeep.`,
      );
    }
  }
}

function readAppliedMigrationNames(file: string): string[] {
  using db = openSqlite(file, { readonly: true, timeout: 10_000 });
  return db
    .prepare<[], string>(`SELECT migration_name FROM "_prisma_migrations" WHERE rolled_back_at IS NULL`)
    .pluck()
    .all();
}

export function isDatabaseFromNewerVersion(file: string, folder: string): boolean {
  const knownNames = new Set(readMigrations(folder).map(({ name }) => name));
  return readAppliedMigrationNames(file).some((name) => !knownNames.has(name));
}

/** @throws AppError `conflict` if a migration is missing. Only the server may apply it. */
export function assertMigrated(file: string, folder: string): void {
  const applied = new Set(readAppliedMigrationNames(file));
  if (readMigrations(folder).every(({ name }) => applied.has(name))) return;
  throw createConflictError(
    `${file} is from an earlier version of Snapkeep. Start or restart the server with this version first.`,
  );
}

/**
 * Updates the database to the latest migration in one transaction. If it has data, a copy of the file is made first.
 * @param assertKey rejects the key mark of a file before it is changed, so that an older version can still open it.
 * @returns the applied migrations, and the path of the copy (null if none was needed).
 * @throws AppError `conflict` if the database is newer than this program.
 */
export function applyMigrations(
  file: string,
  folder: string,
  assertKey: (storedKeyMark: string | null) => void = () => undefined,
): { applied: string[]; copy: string | null } {
  const knownMigrations = readMigrations(folder);
  const isNew = !existsSync(file) || statSync(file).size === 0;
  using db = openSqlite(file, { timeout: 10_000 });
  prepareForMigrations(db, file);
  const applied = db
    .prepare<[], AppliedRow>(
      `SELECT migration_name, checksum FROM "_prisma_migrations" WHERE rolled_back_at IS NULL ORDER BY migration_name`,
    )
    .all();
  assertKnownMigrations(applied, knownMigrations, file);
  const appliedNames = new Set(applied.map((row) => row.migration_name));
  const pending = knownMigrations.filter((migration) => !appliedNames.has(migration.name));
  if (pending.length === 0) return { applied: [], copy: null };
  assertKey(readSqliteKeyMark(db));
  const copy = isNew ? null : copyBeforeMigration(db, file);
  applyPendingMigrations(db, pending, copy);
  return { applied: pending.map((migration) => migration.name), copy };
}

function prepareForMigrations(db: Sqlite.Database, file: string): void {
  try {
    db.pragma("journal_mode = WAL");
    db.pragma("synchronous = FULL");
    db.exec(migrationsTable);
  } catch (cause) {
    if (!isSqliteDamaged(cause)) throw toFileOpenError(file, cause);
    throw new AppError(
      "conflict",
      `${file} is damaged or isn't a Snapkeep database (${toErrorMessage(cause)}). Stop Snapkeep, rename this file, and restore a backup with snapkeep backup --restore.`,
      { cause },
    );
  }
}

function copyBeforeMigration(db: Sqlite.Database, file: string): string {
  const stamp = new Date().toISOString().replace(/\D/g, "").slice(0, 14);
  const copy = `${file}.before-${stamp}`;
  const folder = path.dirname(file);
  // Leftovers of a killed start.
  for (const name of readdirSync(folder))
    if (name.startsWith(`${path.basename(file)}.before-`) && name.endsWith(".partial"))
      rmSync(path.join(folder, name), { force: true });
  copyOpenDatabase(db, copy);
  return copy;
}

function applyPendingMigrations(db: Sqlite.Database, pending: Migration[], copy: string | null): void {
  const insert = db.prepare(
    `INSERT INTO "_prisma_migrations" (id, checksum, finished_at, migration_name, started_at, applied_steps_count)
     VALUES (?, ?, ?, ?, ?, 1)`,
  );
  // SQLite can't switch foreign keys inside a transaction, and rebuilding a table needs them off.
  db.pragma("foreign_keys = OFF");
  let current = "";
  const applyPending = db.transaction(() => {
    for (const migration of pending) {
      current = migration.name;
      const startedAt = Date.now();
      db.exec(migration.sql);
      insert.run(randomUUID(), migration.checksum, Date.now(), migration.name, startedAt);
    }
    const broken = db.pragma("foreign_key_check");
    if (Array.isArray(broken) && broken.length > 0) throw new Error("it leaves broken references");
  });
  try {
    applyPending.immediate();
  } catch (cause) {
    const copyNote = copy === null ? "" : ` There is a copy at ${copy}.`;
    throw new AppError(
      "conflict",
      `Migration ${current} failed: ${toErrorMessage(cause)}. The database was not changed.${copyNote}`,
      { cause },
    );
  }
}
