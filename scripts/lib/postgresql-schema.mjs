import { readFileSync, writeFileSync } from "node:fs";
import { inRepo } from "./paths.mjs";
import { Trouble } from "./trouble.mjs";

const clientFolder = inRepo("core", "engine", "db", "generated", "internal");

/** The schema for PostgreSQL, because Prisma can't read the provider from the environment. */
export const toPostgresqlSchema = (schema) =>
  schema.replace('provider = "sqlite"', 'provider = "postgresql"');

/**
 * Writes the client for PostgreSQL beside the one for SQLite. Prisma generates the same code for both, except for the
 * name of the database in four places, so both share their types.
 */
export function writePostgresqlClient() {
  const made = readFileSync(`${clientFolder}/class.ts`, "utf8");
  const pattern = /(?<="activeProvider": "|provider = \\"|query_compiler_small_bg\.)sqlite/g;
  const found = made.match(pattern)?.length;
  if (found !== 4) throw new Trouble(`Prisma's client names its database ${found} times, not 4 times.`);
  writeFileSync(`${clientFolder}/postgresql-class.ts`, made.replace(pattern, "postgresql"));
}
