import { existsSync } from "node:fs";
import path from "node:path";
import {
  createDatabaseImages,
  type Database,
  type DatabaseImages,
  describeDamagedDatabase,
  type Lease,
  lockInstance,
  openDatabase,
  openPostgresql,
  readDatabaseUrl,
  startDatabaseCheck,
} from "#core/engine/db/index.ts";
import type { Env } from "#core/kernel/env.ts";
import { AppError, createConflictError, toAppError } from "#core/kernel/errors.ts";
import type { Logger } from "#core/kernel/logger.ts";
import { assertKeyMatchesMark } from "../keyring/master-key.ts";
import { findNewDatabaseObstacle, moveOldWriteAheadLogAside } from "./missing-database.ts";
import { createPostgresqlSource, markPostgresqlUsed } from "./postgresql-marks.ts";
import { newDatabaseWarning } from "./restored-dump-check.ts";

type Options = {
  env: Env;
  dataFolder: string;
  migrationsFolder: string;
  log: Logger;
  onWritten: (tables: ReadonlySet<string>) => void;
  lease: Lease | null;
};

type ServerDatabase = {
  db: Database;
  /** For backups of the database. null for PostgreSQL, which has its own. */
  images: DatabaseImages | null;
  /** The damage found in the database; null: none. */
  recordsFault: () => string | null;
  /** Whether the check of the whole database has finished. */
  isChecked: () => boolean;
  closeDatabaseAndUnlock(): Promise<void>;
};

export const resolveSqlitePath = (env: Env): string => path.resolve(env.SNAPKEEP_DATA, "snapkeep.db");
/** The migrations for PostgreSQL are in the folder beside those for SQLite. */
export const getPostgresqlMigrationsFolder = (migrationsFolder: string): string =>
  `${migrationsFolder}-postgresql`;

/**
 * Opens the server's database: the one in SNAPKEEP_DATABASE_URL, or else the file in the data folder, which no other
 * process may use.
 */
export async function openServerDatabase(options: Options): Promise<ServerDatabase> {
  const { env, dataFolder, migrationsFolder, log, onWritten, lease } = options;
  const assertKey = (keyMark: string | null): void => assertKeyMatchesMark({ env, dataFolder }, keyMark);
  if (env.SNAPKEEP_NEW_DATABASE === true) log.warn(newDatabaseWarning);
  const url = readDatabaseUrl(env);
  if (url !== null) {
    const db = await openPostgresql({
      ...createPostgresqlSource(env, url),
      migrationsFolder: getPostgresqlMigrationsFolder(migrationsFolder),
      lease,
      assertKey,
      onWritten,
    });
    markPostgresqlUsed(env);
    return {
      db,
      images: null,
      recordsFault: () => null,
      isChecked: () => true,
      closeDatabaseAndUnlock: db.close,
    };
  }
  const refusal = findNewDatabaseObstacle(env);
  if (refusal !== null) throw createConflictError(refusal);
  const unlock = lockInstance(path.join(dataFolder, "instance.lock"));
  try {
    await moveOldWriteAheadLogAside(env, log);
    return await openSqliteFile(resolveSqlitePath(env), {
      migrationsFolder,
      assertKey,
      onWritten,
      log,
      unlock,
    });
  } catch (error) {
    unlock();
    throw error;
  }
}

/**
 * Opens the same database for a command, next to a server that may be running.
 * @throws AppError `not_found` if no server ever used it.
 */
export async function openDatabaseForCommand(
  options: Pick<Options, "env" | "dataFolder" | "migrationsFolder"> & { mayMigrate: boolean },
): Promise<{ db: Database; isAlone: boolean; closeDatabaseAndUnlock(): Promise<void> }> {
  const { env, dataFolder, migrationsFolder, mayMigrate } = options;
  const assertKey = (keyMark: string | null): void => assertKeyMatchesMark({ env, dataFolder }, keyMark);
  const url = readDatabaseUrl(env);
  if (url !== null) {
    const folder = getPostgresqlMigrationsFolder(migrationsFolder);
    const db = await openPostgresql({
      ...createPostgresqlSource(env, url),
      migrationsFolder: folder,
      lease: null,
      mayMigrate: false,
      assertKey,
    });
    return { db, isAlone: false, closeDatabaseAndUnlock: db.close };
  }
  const file = resolveSqlitePath(env);
  if (!existsSync(file))
    throw new AppError(
      "not_found",
      findNewDatabaseObstacle(env) ??
        `No Snapkeep data in ${dataFolder}. Start the server once, or set SNAPKEEP_DATA to the data folder.`,
    );
  const unlock = tryLockInstance(path.join(dataFolder, "instance.lock"));
  const isAlone = unlock !== null;
  try {
    // While a server runs, only that server can change the database's format.
    const db = await openDatabase({ file, migrationsFolder, mayMigrate: mayMigrate && isAlone, assertKey });
    return {
      db,
      isAlone,
      async closeDatabaseAndUnlock() {
        await db.close();
        unlock?.();
      },
    };
  } catch (error) {
    unlock?.();
    throw error;
  }
}

/** @returns the function that unlocks; null while a server runs. */
function tryLockInstance(file: string): (() => void) | null {
  try {
    return lockInstance(file);
  } catch (error) {
    if (toAppError(error).code === "conflict") return null;
    throw error;
  }
}

async function openSqliteFile(
  file: string,
  options: Pick<Options, "migrationsFolder" | "log" | "onWritten"> & {
    assertKey: (keyMark: string | null) => void;
    unlock: () => void;
  },
): Promise<ServerDatabase> {
  const db = await openDatabase({ file, ...options });
  const check = startDatabaseCheck(file);
  // The server still starts, because the readable data may be exactly what is needed.
  let fault: string | null = null;
  let isChecked = false;
  const images = createDatabaseImages(db, file, () => !isChecked);
  void check.fault.then((damage) => {
    isChecked = true;
    if (damage === null) return;
    fault = describeDamagedDatabase(file, damage);
    options.log.error(fault);
  });
  return {
    db,
    images,
    recordsFault: () => fault,
    isChecked: () => isChecked,
    async closeDatabaseAndUnlock() {
      await check.end();
      await db.close();
      images.close();
      options.unlock();
    },
  };
}
