import { createOwnership, fingerprintDataFolder } from "#core/backup/destinations/index.ts";
import { createDestinationBackups, noDestinationBackups } from "#core/backup/self/index.ts";
import type { Base, TestIntervals } from "../base.ts";
import type { DestinationServices } from "./destinations.ts";
import type { RetentionServices } from "./retention.ts";
import type { SnapshotServices } from "./snapshots.ts";

export type DatabaseBackupServices = ReturnType<typeof wireDatabaseBackups>;

/** The backups of Snapkeep's own database, and the claim on a destination that they share with copies. */
export function wireDatabaseBackups(
  deps: Base & SnapshotServices & RetentionServices & DestinationServices,
  options: TestIntervals,
) {
  const { box, clock, dataFolder, db, log } = deps;
  const { backupStates, deletion, drivers, images, isRehearsal } = deps;
  const { listingTimes, oldDatabase, version, copyStore } = deps;
  const ownership = createOwnership({
    oldDatabase,
    isRehearsal,
    clock,
    log,
    store: copyStore,
    archives: deps.deletion.archives,
    onSurprise: listingTimes.markOutdated,
    home: fingerprintDataFolder(dataFolder),
  });
  const backups =
    images === null
      ? noDestinationBackups
      : createDestinationBackups({
          version,
          drivers,
          deletion,
          oldDatabase,
          backupStates,
          box,
          clock,
          dataFolder,
          db,
          log,
          images,
          store: copyStore,
          ownership,
          backupsEveryMs: options.backupsEveryMs,
        });
  return { ownership, backups };
}
