import {
  createDestinationService,
  createDrivers,
  createListingTimes,
} from "#core/backup/destinations/index.ts";
import { createBackupStates, noDestinationBackups } from "#core/backup/self/index.ts";
import { createProtectionSettingsReader } from "#core/monitoring/protection/index.ts";
import type { RetentionServices } from "./retention.ts";
import type { SnapshotServices } from "./snapshots.ts";

export type DestinationServices = ReturnType<typeof wireDestinations>;

/** The destinations and their copies, as users see and change them. */
export function wireDestinations(deps: SnapshotServices & RetentionServices) {
  const { box, clock, db, env } = deps;
  const { archivesFolder, clusters, deletion, isRehearsal, managed } = deps;
  const { copyStore, oldDatabase, retention, snapshots, targets } = deps;
  const drivers = createDrivers({ targets, deletion, managed, isRehearsal, box });
  const listingTimes = createListingTimes(clock);
  const backsUpDatabase = db.dialect.database === "sqlite";
  const backupStates = createBackupStates({ db, env, drivers });
  const destinationService = createDestinationService({
    archivesFolder,
    archives: deletion.archives,
    oldDatabase,
    loadLossHoldFinder: deps.loadLossHoldFinder,
    wasTakenDuringLoss: deps.wasTakenDuringLoss,
    deletion,
    clusters,
    snapshots,
    retention,
    managed,
    clock,
    store: copyStore,
    drivers,
    listingTimes,
    backups: backsUpDatabase ? backupStates : noDestinationBackups,
    backsUpDatabase,
  });
  return {
    detectSharedLoss: destinationService.detectSharedLoss,
    drivers,
    listingTimes,
    backupStates,
    destinationService,
    readSettings: createProtectionSettingsReader({ clusters, box, db, drivers }),
  };
}
