import { PrismaBetterSqlite3 } from "@prisma/adapter-better-sqlite3";
import Sqlite from "better-sqlite3";
import { diffSchemas, type MigrationWriter } from "./schema-difference.ts";

/** A row of a pragma about columns or indexes. Its other fields are only compared. */
type PragmaRow = { name: string; cid?: number; unique?: number };

const compareByName = (a: PragmaRow, b: PragmaRow): number => (a.name < b.name ? -1 : 1);

export const sqliteMigrations: MigrationWriter = {
  folder: "prisma/migrations",
  provider: "sqlite",
  write: (schemas) => diffSchemas(new PrismaBetterSqlite3({ url: ":memory:" }), schemas),
  async readShape(scripts) {
    const db = new Sqlite(":memory:");
    const runPragma = (text: string) => db.prepare<[], PragmaRow>(`PRAGMA ${text}`).all();
    for (const sql of scripts) db.exec(sql);
    const names = db
      .prepare(
        // Search tables are added by hand, because Prisma doesn't support them.
        "select name from sqlite_master where type = 'table' and name not like 'sqlite_%' and name not like 'AuditSearch%'",
      )
      .pluck()
      .all();
    const facts = names.sort().map((table) => ({
      table,
      columns: runPragma(`table_xinfo("${table}")`)
        .map(({ cid: _, ...column }) => column)
        .sort(compareByName),
      references: runPragma(`foreign_key_list("${table}")`),
      indexes: runPragma(`index_list("${table}")`)
        // The same applies to indexes on expressions.
        .filter(({ name }) => name !== "Snapshot_search_idx")
        .map(({ name, unique }) => ({
          name,
          unique,
          // Ignores the position of a column, because later ones are always last.
          columns: runPragma(`index_xinfo("${name}")`).map(({ cid: _, ...column }) => column),
        }))
        .sort(compareByName),
    }));
    return JSON.stringify(facts);
  },
};
