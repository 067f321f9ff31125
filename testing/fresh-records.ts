import { readFileSync, writeFileSync } from "node:fs";
import path from "node:path";
import { applyMigrations } from "#core/engine/db/migrations.ts";

/** Relative to the folder where the tests start, because bundled programs are elsewhere. */
export const migrationsFolder = path.resolve("prisma", "migrations");

let freshRecords: Buffer | null = null;

/**
 * Creates an empty database with the current schema. Migrated once per process, because that takes longer than many
 * tests.
 */
export function layFreshRecords(file: string): void {
  if (freshRecords === null) {
    applyMigrations(file, migrationsFolder);
    freshRecords = readFileSync(file);
  } else writeFileSync(file, freshRecords);
}
