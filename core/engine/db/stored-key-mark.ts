import type Sqlite from "better-sqlite3";

/**
 * The fingerprint of the key that encrypts a database file; null if it has none. The file may be from an older version.
 */
export function readSqliteKeyMark(db: Sqlite.Database): string | null {
  const hasSettings = db
    .prepare(`SELECT 1 FROM sqlite_master WHERE type = 'table' AND name = 'Setting'`)
    .get();
  if (hasSettings === undefined) return null;
  const keyMark = db.prepare(`SELECT "value" FROM "Setting" WHERE "key" = 'key.mark'`).pluck().get();
  return typeof keyMark === "string" ? keyMark : null;
}
