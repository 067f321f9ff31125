import {
  createDestinationService,
  createDrivers,
  createListingTimes,
} from "#core/backup/destinations/index.ts";
import { createBackupStates, noBackups } from "#core/backup/self/index.ts";
import { createSettingsReader } from "#core/monitoring/protection/index.ts";
import type { RetentionServices } from "./retention.ts";
import type { SnapshotServices } from "./snapshots.ts";

export type DestinationServices = ReturnType<typeof wireDestinations>;

/** The destinations and their copies, as users see and change them. */
export function wireDestinations(deps: SnapshotServices & RetentionServices) {
  const drivers = createDrivers(deps);
  const listingTimes = createListingTimes(deps.clock);
  const backsUpDatabase = deps.db.dialect.database === "sqlite";
  const backupStates = createBackupStates({ ...deps, drivers });
  const copies = createDestinationService({
    ...deps,
    store: deps.stores.copies,
    drivers,
    listingTimes,
    backups: backsUpDatabase ? backupStates : noBackups,
    backsUpDatabase,
  });
  return {
    drivers,
    listingTimes,
    backupStates,
    copies,
    readSettings: createSettingsReader({ ...deps, drivers }),
  };
}
