import { existsSync } from "node:fs";
import path from "node:path";
import { anchorsName, databaseName, moveAside, toSqliteSidecarPaths } from "#core/backup/self/index.ts";
import { postgresqlMarkName } from "#core/engine/db/index.ts";
import type { Env } from "#core/kernel/env.ts";
import type { Logger } from "#core/kernel/logger.ts";

/** This file in the data folder counts starts and stops. A lower count in the database shows that it was rolled back. */
export const startCounterFileName = "starts";
/** Each is written after the database, so a first start that was killed never leaves one without it. */
const traceNames = [startCounterFileName, anchorsName, `${databaseName}-wal`];

const resolveDataPath = (env: Env, name: string): string => path.resolve(env.SNAPKEEP_DATA, name);
const hasDataFile = (env: Env, name: string): boolean => existsSync(resolveDataPath(env, name));

/**
 * Why a start with SQLite must not create a database, or null. A service manager can restart Snapkeep between the
 * renaming of a damaged database and its restore. An empty one would block that restore, and offer the setup again.
 */
export function findNewDatabaseObstacle(env: Env): string | null {
  if (hasDataFile(env, databaseName) || env.SNAPKEEP_NEW_DATABASE === true) return null;
  const folder = path.resolve(env.SNAPKEEP_DATA);
  const startEmpty = "To start with an empty database, start Snapkeep once with SNAPKEEP_NEW_DATABASE=true.";
  if (hasDataFile(env, postgresqlMarkName))
    return `The data folder ${folder} belongs to a PostgreSQL database. Set SNAPKEEP_DATABASE_URL to its URL. ${startEmpty}`;
  return traceNames.some((name) => hasDataFile(env, name))
    ? `The data folder ${folder} has had a database, but ${databaseName} is missing. Restore a backup with snapkeep backup --restore. ${startEmpty}`
    : null;
}

/** SQLite deletes the write-ahead log beside a new database, although it has the old one's latest changes. */
export async function moveOldWriteAheadLogAside(env: Env, log: Logger): Promise<void> {
  if (hasDataFile(env, databaseName)) return;
  const files = toSqliteSidecarPaths(databaseName).map((name) => ({
    name,
    file: resolveDataPath(env, name),
  }));
  for (const { folder, names } of await moveAside(path.resolve(env.SNAPKEEP_DATA), files))
    log.warn({ folder, names }, "files of the previous database were moved");
}
