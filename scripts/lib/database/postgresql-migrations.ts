import { randomUUID } from "node:crypto";
import { chmodSync, mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { PrismaPg } from "@prisma/adapter-pg";
import pg from "pg";
import { startPostgresqlServer } from "../../../testing/postgresql-server.ts";
import { findProgram } from "../../../testing/programs/find-program.ts";
import { findFreePort } from "../port.ts";
import { say } from "../say.ts";
import { toPostgresqlSchema } from "./postgresql-schema.ts";
import { diffSchemas, type MigrationWriter } from "./schema-difference.ts";

/** Tables and indexes that are added to migrations manually, because Prisma doesn't support them. */
const byHand = "^(AuditSearch|Snapshot_search_idx)";

/**
 * Adapts Prisma's SQL for Snapkeep. Texts are sorted by bytes, as in SQLite. Times in the audit log are stored as text,
 * because the text is hashed.
 */
export function finishSql(sql: string): string {
  return sql
    .replace(/-- CreateSchema\nCREATE SCHEMA[^;]*;\n\n/, "")
    .replace(/(?:CREATE|ALTER) TABLE "Audit(?:Entry|Segment)"[\s\S]*?;/g, (table) =>
      table.replaceAll("TIMESTAMP(3)", "TEXT"),
    )
    .replace(/((?:^\s+|ADD COLUMN\s+)"\w+" TEXT)\b/gm, '$1 COLLATE "C"');
}

/** Prisma needs a server to write and to check them, which stays empty. */
export const postgresqlMigrations: MigrationWriter = {
  folder: "prisma/migrations-postgresql",
  provider: "postgresql",
  async write({ from, to }) {
    const url = await startServerOnce();
    const schemas = { from: from === null ? null : toPostgresqlSchema(from), to: toPostgresqlSchema(to) };
    return finishSql(await diffSchemas(new PrismaPg({ connectionString: url }), schemas));
  },
  async readShape(scripts) {
    const url = await startServerOnce();
    const name = `shape_${randomUUID().replaceAll("-", "")}`;
    await using admin = await connect(url);
    await admin.query(`CREATE DATABASE ${name}`);
    await using client = await connect(url.replace(/[^/]*$/, name));
    for (const sql of scripts) await client.query(sql);
    const columns = await client.query(
      `SELECT table_name, column_name, column_default, is_nullable, data_type, datetime_precision, collation_name
            FROM information_schema.columns JOIN information_schema.tables USING (table_schema, table_name)
            WHERE table_schema = 'public' AND table_type = 'BASE TABLE' AND table_name !~ $1 ORDER BY table_name, column_name`,
      [byHand],
    );
    const indexes = await client.query(
      "SELECT indexname, indexdef FROM pg_indexes WHERE schemaname = 'public' AND indexname !~ $1 ORDER BY indexname",
      [byHand],
    );
    const references = await client.query(
      "SELECT conname, pg_get_constraintdef(oid) FROM pg_constraint WHERE contype = 'f' AND conname !~ $1 ORDER BY conname",
      [byHand],
    );
    return JSON.stringify([columns.rows, indexes.rows, references.rows]);
  },
};

async function connect(connectionString: string): Promise<pg.Client & AsyncDisposable> {
  const client = new pg.Client({ connectionString });
  await client.connect();
  return Object.assign(client, { [Symbol.asyncDispose]: () => client.end() });
}

let started: Promise<string> | null = null;
const startServerOnce = (): Promise<string> => (started ??= startServer());

/** The server stops with this process. @returns its URL */
async function startServer(): Promise<string> {
  const { path: programs } = await findProgram("postgresql", { fetch: true, say });
  const folder = mkdtempSync(path.join(tmpdir(), "snapkeep-migration-"));
  chmodSync(folder, 0o755);
  const { child, url } = await startPostgresqlServer({ programs, folder, port: await findFreePort() });
  process.once("exit", () => {
    child.kill("SIGKILL");
    rmSync(folder, { recursive: true, force: true });
  });
  return url;
}
