import path from "node:path";
import { createCopyStore, createFoundFileStore } from "#core/backup/destinations/index.ts";
import { createRetentionStore } from "#core/backup/retention/index.ts";
import { createScheduleStore } from "#core/backup/schedules/index.ts";
import type { Database } from "#core/engine/db/index.ts";
import { createLocalStore } from "#core/engine/storage/local/index.ts";
import { createChangeStore, createLossStore } from "#core/inspect/changes/index.ts";
import { createAlertStore } from "#core/monitoring/alerts/index.ts";
import { createOutageStore } from "#core/monitoring/datacenters/index.ts";
import { createDrillStore } from "#core/restore/drills/index.ts";
import { createRestoreStore } from "#core/restore/full/index.ts";
import { createPartialRestoreStore } from "#core/restore/partial/index.ts";

/** The database queries that several groups of services use. */
export function createStores(db: Database) {
  return {
    changeStore: createChangeStore(db),
    copyStore: createCopyStore(db),
    drillStore: createDrillStore(db),
    foundStore: createFoundFileStore(db),
    alertStore: createAlertStore(db),
    partialRestoreStore: createPartialRestoreStore(db),
    lossStore: createLossStore(db),
    outageStore: createOutageStore(db),
    restoreStore: createRestoreStore(db),
    retentionStore: createRetentionStore(db),
    scheduleStore: createScheduleStore(db),
  };
}

/** A folder for temporary archives and results. */
export const createFolderStore = (...folder: string[]) => createLocalStore(path.join(...folder));

/** The folder for the plans of partial restores. */
export const getPlansFolder = (dataFolder: string): string => path.join(dataFolder, "recoveries");
