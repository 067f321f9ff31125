// Writes a migration as the difference between two schemas, for SQLite and for PostgreSQL:
//   npm run db:migration -- <name>                         from the schema of the last migration to the working one
//   npm run db:migration -- --check [sqlite|postgresql]    fails if the migrations don't add up to the schema

import { existsSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import path from "node:path";
import { outputOf } from "../testing/programs/commands.ts";
import { findProgram } from "../testing/programs/find-program.ts";
import type { MigrationWriter } from "./lib/database/schema-difference.ts";
import { ensurePackages } from "./lib/install/bootstrap.ts";
import { say } from "./lib/say.ts";
import { runMain, ScriptError } from "./lib/script-error.ts";

const schemaPath = "prisma/schema.prisma";
const usage = "Usage: npm run db:migration -- <name_with_underscores> | --check [sqlite|postgresql]";

const listMigrations = (folder: string): string[] =>
  existsSync(folder)
    ? readdirSync(folder)
        .filter((name) => /^\d{14}_/.test(name))
        .sort()
    : [];

/** Applies all migrations to an empty database and compares the result with the schema. */
async function check({ folder, write, readShape }: MigrationWriter): Promise<void> {
  const names = listMigrations(folder);
  const applied = await readShape(
    names.map((name) => readFileSync(path.join(folder, name, "migration.sql"), "utf8")),
  );
  const wanted = await readShape([await write({ from: null, to: readFileSync(schemaPath, "utf8") })]);
  if (applied === wanted) return console.log(`${folder}: ${names.length} add up to ${schemaPath}.`);
  console.error(
    `${folder} doesn't add up to ${schemaPath}. Write a migration: npm run db:migration -- <name>`,
  );
  process.exitCode = 1;
}

const runGit = (...args: string[]): Promise<string> =>
  outputOf("git", args).catch((error: Error) => {
    throw new ScriptError(`A migration needs the earlier schema from git. ${error.message}`);
  });

/** @returns the schema in the commit of the last migration */
async function readMigratedSchema(folders: string[]): Promise<string> {
  const uncommitted = await runGit("status", "--porcelain", "--untracked-files=normal", "--", ...folders);
  if (uncommitted !== "")
    throw new ScriptError(
      `${uncommitted}A new migration would repeat these. Delete them, or commit them with their schema.`,
    );
  const commit = await runGit("rev-list", "--max-count=1", "HEAD", "--", ...folders);
  return runGit("show", `${commit.trim()}:${schemaPath}`);
}

async function write(name: string, databases: MigrationWriter[]): Promise<void> {
  // Without it, only one of the two migrations would be written.
  await findProgram("postgresql", { fetch: true, say });
  const stamp = new Date().toISOString().replace(/\D/g, "").slice(0, 14);
  const before = await readMigratedSchema(databases.map(({ folder }) => folder));
  for (const database of databases) {
    const from = listMigrations(database.folder).length === 0 ? null : before;
    const sql = await database.write({ from, to: readFileSync(schemaPath, "utf8") });
    if (sql.trim() === "" || /empty migration/i.test(sql)) {
      console.log(`${database.folder}: nothing changed.`);
      continue;
    }
    const target = path.join(database.folder, `${stamp}_${name}`);
    mkdirSync(target, { recursive: true });
    writeFileSync(path.join(target, "migration.sql"), sql);
    writeFileSync(path.join(database.folder, "migration_lock.toml"), `provider = "${database.provider}"\n`);
    console.log(`Wrote ${target}/migration.sql`);
  }
}

await runMain(async () => {
  const args = process.argv.slice(2);
  if (!/^(\w[\w-]*|--check( sqlite| postgresql)?)$/.test(args.join(" "))) throw new ScriptError(usage);
  const [name = "", only] = args;
  await ensurePackages();
  // These need packages, which a new clone didn't have until now.
  const { sqliteMigrations } = await import("./lib/database/sqlite-migrations.ts");
  const { postgresqlMigrations } = await import("./lib/database/postgresql-migrations.ts");
  const databases = [sqliteMigrations, postgresqlMigrations];
  if (name !== "--check") return write(name, databases);
  for (const database of databases)
    if (only === undefined || only === database.provider) await check(database);
});
process.exit();
