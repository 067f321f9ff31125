import { closeSync, openSync, renameSync, rmSync } from "node:fs";
import path from "node:path";
import Sqlite from "better-sqlite3";
import { AppError, toErrorMessage } from "#core/kernel/errors.ts";
import { inheritFolderOwner } from "#core/kernel/files/owner.ts";
import { flushToDiskSync } from "#core/kernel/files/sync-folder.ts";
import { collapseToOneLine } from "./check.ts";
import { isSqliteDamaged, toFileOpenError } from "./file-errors.ts";
import { openSqlite } from "./open-sqlite.ts";
import { readSqliteKeyMark } from "./stored-key-mark.ts";

/**
 * Copies all committed rows of a database in use to a new file. Copying the file itself could miss rows in its log, or
 * be inconsistent.
 * @throws AppError `storage_full`, `storage_failed`, or `conflict` if the database is damaged. No file is left then.
 */
export function copyDatabase(file: string, to: string): void {
  using db = openSqlite(file, { fileMustExist: true, timeout: 10_000 });
  copyOpenDatabase(db, to);
}

/** The same for an open connection. */
export function copyOpenDatabase(db: Sqlite.Database, to: string): void {
  const partial = `${to}.partial`;
  try {
    rmSync(partial, { force: true });
    // SQLite would make the file readable for all users, but it contains encrypted tokens and password hashes.
    closeSync(openSync(partial, "wx", 0o600));
    inheritFolderOwner(partial);
    db.prepare("VACUUM INTO ?").run(partial);
    flushToDiskSync(partial);
    renameSync(partial, to);
    flushToDiskSync(path.dirname(to));
  } catch (cause) {
    rmSync(partial, { force: true });
    if (!isSqliteDamaged(cause)) throw toFileOpenError(to, cause);
    throw new AppError(
      "conflict",
      `${db.name} is damaged and can't be copied (${toErrorMessage(cause)}). Restore a backup.`,
      { cause },
    );
  }
}

/** Data about the database for its backup. */
export function readDatabaseCopyFacts(copy: string): {
  keyMark: string | null;
  lastEntry: number;
  /** The snapshots that should have their archive in the store. */
  stored: ReadonlySet<string>;
  /** Those whose archive exists only as copies. */
  remoteOnly: ReadonlySet<string>;
} {
  using db = openSqlite(copy, { readonly: true, fileMustExist: true });
  const queryValue = (sql: string) => db.prepare(sql).pluck().get();
  const querySnapshotIds = (condition: string) =>
    new Set(db.prepare(`SELECT "id" FROM "Snapshot" WHERE ${condition}`).pluck().all().map(String));
  // A backup before an upgrade reads the database of an older version.
  const hasCopies = queryValue(`SELECT 1 FROM pragma_table_info('Snapshot') WHERE "name" = 'awayAt'`) === 1;
  return {
    keyMark: readSqliteKeyMark(db),
    lastEntry: Number(queryValue(`SELECT "entry" FROM "AuditHead"`) ?? 0),
    stored: querySnapshotIds(`"state" IN ('verified', 'stale')`),
    remoteOnly: querySnapshotIds(hasCopies ? `"awayAt" IS NOT NULL` : "0"),
  };
}

/** The IDs of all snapshots, in any state. */
export function readSnapshotIdsFromCopy(copy: string): ReadonlySet<string> {
  using db = openSqlite(copy, { fileMustExist: true });
  return new Set(db.prepare<[], string>(`SELECT "id" FROM "Snapshot"`).pluck().all());
}

/** Reads a whole copy. `damage`: the first problem that SQLite finds. `installation`: the ID that its markers carry. */
export function examineDatabaseCopy(copy: string): { damage: string | null; installation: string | null } {
  // A read-only connection would leave its log files behind.
  using db = openSqlite(copy, { fileMustExist: true });
  try {
    const checkResult = String(db.pragma("quick_check(1)", { simple: true }));
    if (checkResult !== "ok") return { damage: collapseToOneLine(checkResult), installation: null };
    const id = db.prepare(`SELECT "value" FROM "Setting" WHERE "key" = 'installation'`).pluck().get();
    return { damage: null, installation: typeof id === "string" ? id : null };
  } catch (error) {
    const isNotOurs = error instanceof Sqlite.SqliteError && error.code === "SQLITE_ERROR";
    if (!isSqliteDamaged(error) && !isNotOurs) throw toFileOpenError(copy, error);
    return { damage: toErrorMessage(error), installation: null };
  }
}

/** Stores a setting for the next start with this copy. Does nothing for a database from before there were settings. */
export function writeSettingToCopy(copy: string, key: string, value: string): void {
  using db = openSqlite(copy, { fileMustExist: true });
  const hasSettings = db.prepare(`SELECT 1 FROM "sqlite_schema" WHERE "name" = 'Setting'`).get();
  if (hasSettings === undefined) return;
  db.prepare(`INSERT OR REPLACE INTO "Setting" ("key", "value") VALUES (?, ?)`).run(key, value);
}
