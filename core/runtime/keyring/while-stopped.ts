import path from "node:path";
import {
  acquireAndKeepLease,
  type Database,
  lockInstance,
  openPostgresql,
  readDatabaseUrl,
} from "#core/engine/db/index.ts";
import { defer, deferAsync } from "#core/kernel/disposal.ts";
import type { Env } from "#core/kernel/env.ts";
import { createConflictError, toAppError } from "#core/kernel/errors.ts";
import type { Logger } from "#core/kernel/logger.ts";
import { getPostgresqlMigrationsFolder, openDatabaseForCommand } from "../database/open-server-database.ts";
import { createPostgresqlSource } from "../database/postgresql-marks.ts";
import { createRestoredDumpCheck } from "../database/restored-dump-check.ts";
import { formatOwnAddress } from "../services/platform.ts";

type Options = { env: Env; dataFolder: string; migrationsFolder: string; log: Logger };
type Work<T> = (db: Database) => Promise<T>;

/** The lease of a killed process expires within this time. */
const leaseWaitMs = 8_000;

/**
 * Runs `work` while no server and no second rotation can use the database. It doesn't check the key.
 * @throws AppError `conflict` if one does.
 */
export function runIfServerStopped<T>(options: Options, work: Work<T>): Promise<T> {
  const url = readDatabaseUrl(options.env);
  return url === null ? runWithInstanceLock(options, work) : runWithLease({ ...options, url }, work);
}

async function runWithInstanceLock<T>(options: Options, work: Work<T>): Promise<T> {
  const { db, isAlone, closeDatabaseAndUnlock } = await openDatabaseForCommand({
    ...options,
    mayMigrate: true,
  });
  await using _db = deferAsync(closeDatabaseAndUnlock);
  if (!isAlone)
    throw createConflictError(
      `Snapkeep is running in ${options.dataFolder}. Stop it first. The key wasn't changed.`,
    );
  using _lock = defer(lockOutBackups(options.dataFolder));
  return await work(db);
}

/** A backup that reads the database before the rotation and the key file after it would have no key. */
function lockOutBackups(dataFolder: string): () => void {
  try {
    return lockInstance(path.join(dataFolder, "backup.lock"));
  } catch (error) {
    if (toAppError(error).code !== "conflict") throw error;
    throw createConflictError("A backup is running. Wait until it finishes. The key wasn't changed.");
  }
}

async function runWithLease<T>(options: Options & { url: string }, work: Work<T>): Promise<T> {
  const { env, url, log } = options;
  const source = createPostgresqlSource(env, url);
  const refused = new AbortController();
  const { promise: lost, reject: rejectAsLost } = Promise.withResolvers<never>();
  lost.catch(() => undefined);
  let firstMs: number | null = null;
  const lease = await acquireAndKeepLease({
    ...source,
    address: formatOwnAddress(env),
    obstacle: createRestoredDumpCheck(env),
    log,
    signal: refused.signal,
    onLost: (reason) =>
      rejectAsLost(createConflictError(`${reason} Stop all instances, then run this command again.`)),
    onWaiting({ active, fault }) {
      firstMs ??= performance.now();
      if (performance.now() - firstMs < leaseWaitMs || (fault ?? active) === null) return;
      const why = fault ?? `Snapkeep is running at ${active?.split("#")[0]}. Stop all instances first.`;
      refused.abort(createConflictError(`${why} The key wasn't changed.`));
    },
  });
  await using _lease = deferAsync(() => lease.release());
  const migrationsFolder = getPostgresqlMigrationsFolder(options.migrationsFolder);
  const db = await openPostgresql({ ...source, migrationsFolder, lease, mayMigrate: false });
  return await Promise.race([work(db).finally(db.close), lost]);
}
