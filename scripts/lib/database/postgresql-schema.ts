import { readFileSync, writeFileSync } from "node:fs";
import { toRepoPath } from "../paths.ts";
import { ScriptError } from "../script-error.ts";

const clientFolder = toRepoPath("core", "engine", "db", "generated", "internal");

/** The schema for PostgreSQL, because Prisma can't read the provider from the environment. */
export const toPostgresqlSchema = (schema: string): string =>
  schema.replace('provider = "sqlite"', 'provider = "postgresql"');

/**
 * Writes the client for PostgreSQL beside the one for SQLite. Prisma generates the same code for both, except for the
 * name of the database in four places, so both share their types.
 */
export function writePostgresqlClient(): void {
  const sqliteClient = readFileSync(`${clientFolder}/class.ts`, "utf8");
  const pattern = /(?<="activeProvider": "|provider = \\"|query_compiler_small_bg\.)sqlite/g;
  const matchCount = sqliteClient.match(pattern)?.length;
  if (matchCount !== 4)
    throw new ScriptError(`Prisma's client names its database ${matchCount} times, not 4 times.`);
  writeFileSync(`${clientFolder}/postgresql-class.ts`, sqliteClient.replace(pattern, "postgresql"));
}
