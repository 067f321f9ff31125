import Sqlite from "better-sqlite3";
import { Client, type QueryConfig } from "pg";
import { mustFail } from "./points.ts";

/** Marks a statement of the test itself, which never fails. */
export const ownStatement = "/* nth-fault */";

let lastWrite = "";

/** Leaves out what differs between two runs of a statement. A commit is named after what it would save. */
function toName(sql: string): string {
  const text = sql
    .replaceAll(/[`"]/g, "")
    .replaceAll(/\b(main|public)\.(\w+\.)?/g, "")
    .replaceAll(/\s+/g, " ")
    .replaceAll(/(\?|\$\d+)(, ?(\?|\$\d+))*/g, "?")
    .trim()
    .replace(/ RETURNING .*/, "")
    .replace(/^SELECT .*? FROM/, "SELECT … FROM");
  if (/^(INSERT|UPDATE|DELETE)/.test(text) && !text.includes("Audit")) lastWrite = text.slice(0, 60);
  return text === "COMMIT" ? `COMMIT of ${lastWrite}` : text;
}

const isToFail = (sql: string): boolean =>
  !/^(BEGIN|ROLLBACK)/.test(sql) && !sql.includes(ownStatement) && mustFail(() => toName(sql));

/**
 * Makes every statement of this process a point at which a fault can be injected. Both databases roll a transaction
 * back if its commit fails.
 */
export function injectDatabaseFaults(): void {
  const statement: Sqlite.Statement = Object.getPrototypeOf(new Sqlite(":memory:").prepare("SELECT 1"));
  for (const method of ["run", "all"] as const) {
    const failing = new Proxy(statement[method], {
      apply(real, self: Sqlite.Statement, values) {
        if (!isToFail(self.source)) return Reflect.apply(real, self, values);
        if (self.source === "COMMIT") self.database.exec("ROLLBACK");
        throw new Sqlite.SqliteError("disk I/O error", "SQLITE_IOERR");
      },
    });
    Object.assign(statement, { [method]: failing });
  }

  // The server raises the error, so that it aborts the open transaction as a real one would.
  const raise = "DO $$ BEGIN RAISE io_error; END $$";
  Client.prototype.query = new Proxy(Client.prototype.query, {
    apply(real, self: Client, given: [string | QueryConfig]) {
      const sql = typeof given[0] === "string" ? given[0] : given[0].text;
      if (!isToFail(sql)) return Reflect.apply(real, self, given);
      return Reflect.apply(real, self, [sql === "COMMIT" ? `ROLLBACK; ${raise}` : raise]);
    },
  });
}
