import path from "node:path";
import { createDeletion, type DeletionService } from "#core/backup/deletion/index.ts";
import { createLocalStore } from "#core/engine/storage/local/index.ts";
import type { Env } from "#core/kernel/env.ts";
import type { Logger } from "#core/kernel/logger.ts";
import { resolveArchivesFolder } from "#core/kernel/settings/archives-folder.ts";
import { systemClock } from "#core/kernel/time/clock.ts";
import { openDatabaseForCommand } from "../database/open-server-database.ts";

// Without a shared folder, the active instance can only delete the archives of its own host.

const hasUnsharedArchivesFolder = (env: Env): boolean => env.SNAPKEEP_NEW_ARCHIVES === true;

/** Removes this host's archives of snapshots that were deleted while another host was active. */
export async function cleanUpArchivesDeletedElsewhere(deps: {
  env: Env;
  deletion: DeletionService;
  log: Logger;
}): Promise<void> {
  const { env, deletion, log } = deps;
  if (!hasUnsharedArchivesFolder(env)) return;
  try {
    const ids = await deletion.removeArchivesDeletedElsewhere();
    if (ids.length > 0)
      log.info({ ids }, "removed the archives of snapshots that were deleted on another host");
  } catch (error) {
    log.warn({ err: error }, "the archives of deleted snapshots could not be removed");
  }
}

/** Removes those archives during a standby, which can last for months. @throws if the database has another version. */
export async function cleanUpDeletedArchivesOnStandby(options: {
  env: Env;
  migrationsFolder: string;
  log: Logger;
}) {
  const { env, log } = options;
  if (!hasUnsharedArchivesFolder(env)) return;
  const dataFolder = path.resolve(env.SNAPKEEP_DATA);
  const { db, closeDatabaseAndUnlock } = await openDatabaseForCommand({
    ...options,
    dataFolder,
    mayMigrate: false,
  });
  const deletion = createDeletion({
    db,
    archives: createLocalStore(resolveArchivesFolder(env)),
    clock: systemClock,
  });
  await cleanUpArchivesDeletedElsewhere({ env, deletion, log }).finally(closeDatabaseAndUnlock);
}
