import { randomBytes } from "node:crypto";
import path from "node:path";
import { createDeletion } from "#core/backup/deletion/index.ts";
import { auditRestoreAndClearNote, readDatabaseRestoreNote } from "#core/backup/self/index.ts";
import { createObservedTimeClock, type Lease } from "#core/engine/db/index.ts";
import type { RemovableStore } from "#core/engine/storage/index.ts";
import { createLocalStore } from "#core/engine/storage/local/index.ts";
import type { Env } from "#core/kernel/env.ts";
import type { Logger } from "#core/kernel/logger.ts";
import { prepareGlobalFetch } from "#core/kernel/network/global-fetch.ts";
import { version } from "#core/kernel/release.ts";
import { saveArchivesFolderPath } from "#core/kernel/settings/archives-folder.ts";
import { type Clock, systemClock } from "#core/kernel/time/clock.ts";
import { watchUnreadableValues } from "#core/monitoring/alerts/index.ts";
import { checkDataFolderPermissions, prepareDataFolder } from "./database/data-folder.ts";
import { openServerDatabase } from "./database/open-server-database.ts";
import { checkSettings } from "./doctor/check-settings.ts";
import { createEvents } from "./events.ts";
import { loadServerKeyring } from "./keyring/master-key.ts";
import { createPlatformServices } from "./services/platform.ts";

/** Tests can change when background work happens. */
export type TestIntervals = {
  /** How often drill schedules are checked. */
  drillScheduleEveryMs?: number;
  /** How often snapshot schedules are checked. */
  scheduleEveryMs?: number;
  /** How often archives are verified again. */
  archiveChecksEveryMs?: number;
  /** How often to check whether a database backup is due. */
  backupsEveryMs?: number;
  /** How often to look for live checks and second looks that are due. */
  liveChecksEveryMs?: number;
};

export type RuntimeOptions = TestIntervals & {
  env: Env;
  log: Logger;
  /** The folder prisma/migrations beside the program. */
  migrationsFolder: string;
  /** On PostgreSQL, the lease that makes this instance the active one. */
  lease?: Lease;
  clock?: Clock;
  /** Lets tests watch or block calls to the archive store. */
  aroundStore?: (store: RemovableStore) => RemovableStore;
  /** A smaller size for the disk reserve; only for tests. */
  reserveBytesMax?: number;
};

/** What the services of all features share. */
export type Base = Awaited<ReturnType<typeof openDatabaseAndBaseServices>>;
/** The part of `Base` that a command on the Snapkeep host has, too. */
export type CommonBase = Omit<
  Base,
  "images" | "isChecked" | "isRestored" | "seenTime" | "unreadableValues" | "closeDatabaseAndUnlock"
>;

/**
 * Opens the data folder, the database and the audit log.
 * @param opened gets a function for everything that a failed start has to close.
 */
export async function openDatabaseAndBaseServices(options: RuntimeOptions, opened: (() => unknown)[]) {
  const { env, log, migrationsFolder, lease = null, clock: wallClock = systemClock } = options;
  await checkSettings(env);
  await prepareGlobalFetch(env, env.SNAPKEEP_OIDC_ISSUER);
  const dataFolder = path.resolve(env.SNAPKEEP_DATA);
  prepareDataFolder(dataFolder);
  const permissionWarning = checkDataFolderPermissions(dataFolder);
  if (permissionWarning !== null) log.warn(permissionWarning);
  const events = createEvents();
  const database = await openServerDatabase({
    env,
    dataFolder,
    migrationsFolder,
    log,
    onWritten: events.publishTableWrites,
    lease,
  });
  opened.push(database.closeDatabaseAndUnlock);
  const unreadable = watchUnreadableValues({ clock: wallClock, log });
  opened.push(unreadable.stop);
  const { db } = database;
  if (env.isRehearsal) log.warn("this is a rehearsal: no schedules run, and nothing is sent");
  try {
    saveArchivesFolderPath(env);
  } catch (error) {
    log.warn({ err: error }, "archive folder could not be saved for commands");
  }
  const { applied, copy } = db.migration;
  if (applied.length > 0) log.info({ migration: { count: applied.length, copy } }, "database migrated");

  const seenTime = await createObservedTimeClock({ db, clock: wallClock, log });
  const { clock } = seenTime;
  const box = await loadServerKeyring({ env, dataFolder, db, log });
  const platform = createPlatformServices({
    env,
    db,
    box,
    clock,
    log,
    dataFolder,
    version,
    whenActive: lease?.whenHeld,
  });
  await platform.audit.prepareChainAndSearchIndex();
  const restored = await readDatabaseRestoreNote(db);
  await auditRestoreAndClearNote(db, platform.audit);
  const localStore = createLocalStore(platform.archivesFolder);
  return {
    ...database,
    ...platform,
    env,
    log,
    dataFolder,
    version,
    events,
    seenTime,
    clock,
    box,
    deletion: createDeletion({ db, archives: options.aroundStore?.(localStore) ?? localStore, clock }),
    unreadableValues: unreadable.listNames,
    async closeDatabaseAndUnlock(): Promise<void> {
      unreadable.stop();
      await database.closeDatabaseAndUnlock();
    },
    /** Whether this is the first start after the database was restored from a backup. */
    isRestored: restored !== null,
    /** Whether an archive folder without any known archive is accepted as a new one. */
    mayBeNew: env.SNAPKEEP_NEW_ARCHIVES === true || restored?.withoutArchives === true,
    /** Identifies this process in its rows. */
    runner: `${process.pid}-${randomBytes(4).toString("hex")}`,
  };
}
