// @ts-nocheck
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
import { diffSchemas } from "./schema-difference.ts";

/** Tables and indexes that are added to migrations by hand, because Prisma doesn't support them. */
const byHand = "^(AuditSearch|Snapshot_search_idx)";

/**
 * Adapts Prisma's SQL for Snapkeep. Texts are sorted by bytes, as in SQLite. Times in the audit log are stored as text,
 * because the text is hashed.
 *
 * @param {string} sql
 */
export function finishSql(sql) {
  return sql
    .replace(/-- CreateSchema\nCREATE SCHEMA[^;]*;\n\n/, "")
    .replace(/(?:CREATE|ALTER) TABLE "Audit(?:Entry|Segment)"[\s\S]*?;/g, (table) =>
      table.replaceAll("TIMESTAMP(3)", "TEXT"),
    )
    .replace(/((?:^\s+|ADD COLUMN\s+)"\w+" TEXT)\b/gm, '$1 COLLATE "C"');
}

/** Writes and checks migrations for PostgreSQL. Prisma needs a server for both, which stays empty. */
export const postgresqlMigrations = {
  folder: "prisma/migrations-postgresql",
  provider: "postgresql",
  write: ({ from, to }) =>
    withServer(async (url) => {
      const schemas = { from: from === null ? null : toPostgresqlSchema(from), to: toPostgresqlSchema(to) };
      return finishSql(await diffSchemas(new PrismaPg({ connectionString: url }), schemas));
    }),
  /** The structure of a database after these scripts, as text. */
  readShape: (scripts) =>
    withServer(async (url) => {
      const name = `shape_${randomUUID().replaceAll("-", "")}`;
      await withClient(url, (client) => client.query(`CREATE DATABASE ${name}`));
      return withClient(url.replace(/[^/]*$/, name), async (client) => {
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
      });
    }),
};

async function withClient(connectionString, work) {
  const client = new pg.Client({ connectionString });
  await client.connect();
  try {
    return await work(client);
  } finally {
    await client.end();
  }
}

/** @type {Promise<{ url: string, stop: () => void }> | null} */
let started = null;

/** Starts one server, which stops with this process. */
async function withServer(work) {
  started ??= startServer();
  return work((await started).url);
}

async function startServer() {
  const { path: programs } = await findProgram("postgresql", { fetch: true, say });
  const folder = mkdtempSync(path.join(tmpdir(), "snapkeep-migration-"));
  chmodSync(folder, 0o755);
  const { child, url } = await startPostgresqlServer({ programs, folder, port: await findFreePort() });
  const stop = () => {
    child.kill("SIGKILL");
    rmSync(folder, { recursive: true, force: true });
  };
  process.once("exit", stop);
  return { url, stop };
}
