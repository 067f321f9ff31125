import { readFileSync, writeFileSync } from "node:fs";
import path from "node:path";
import type { Env } from "#core/kernel/env.ts";
import { toErrorCode } from "#core/kernel/errors.ts";
import { inheritFolderOwner } from "#core/kernel/files/owner.ts";

/** The file that marks a data folder as that of a PostgreSQL database. */
export const postgresqlMarkName = "postgresql.used";

const toUrlFilePath = (env: Env): string => path.resolve(env.SNAPKEEP_DATA, "database.url");

/**
 * The PostgreSQL database of an installation: SNAPKEEP_DATABASE_URL, or the one to which the data was moved. null: a
 * SQLite file.
 */
export function readDatabaseUrl(env: Env): string | null {
  if (env.SNAPKEEP_DATABASE_URL !== undefined) return env.SNAPKEEP_DATABASE_URL;
  try {
    const text = readFileSync(toUrlFilePath(env), "utf8").trim();
    return text === "" ? null : text;
  } catch (error) {
    // A data folder that can't be one is reported later, with its setting.
    if (["ENOENT", "ENOTDIR"].includes(toErrorCode(error))) return null;
    throw error;
  }
}

/**
 * Makes this the database from now on. The file in the data folder isn't changed. @returns the file with the address
 */
export function saveDatabaseUrl(env: Env, url: string): string {
  const file = toUrlFilePath(env);
  writeFileSync(file, `${url}\n`, { mode: 0o600 });
  inheritFolderOwner(file);
  return file;
}
