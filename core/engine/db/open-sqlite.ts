import Sqlite from "better-sqlite3";

/** A connection for `using`, which the driver doesn't support itself. */
export function openSqlite(file: string, options: Sqlite.Options): Sqlite.Database & Disposable {
  const db = new Sqlite(file, options);
  return Object.assign(db, { [Symbol.dispose]: () => void db.close() });
}
