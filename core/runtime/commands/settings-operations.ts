import { createDestinationOperations } from "#core/backup/destinations/index.ts";
import { createKeptOperations, createRetentionOperations } from "#core/backup/retention/index.ts";
import { createScheduleOperations } from "#core/backup/schedules/index.ts";
import { createClusterOperations } from "#core/platform/clusters/index.ts";
import type { BackupServices } from "../services.ts";

/** A command has no workers to notify. The server notices a change in its next round. */
const leaveToServer = (): void => undefined;

/** Clusters, schedules, retention and destinations for the command line. */
export function createLocalSettingsOperations(services: BackupServices) {
  const { clock, clusters, destinationService, health, oldDatabase, retention, schedules, snapshots } =
    services;
  const { audit, copyStore, retentionStore } = services;
  return {
    ...createDestinationOperations({ destinationService }),
    ...createClusterOperations({ clusters, health, clock }),
    ...createScheduleOperations({ schedules, clusters, audit, retention, reschedule: leaveToServer }),
    ...createRetentionOperations({ retention, clusters, snapshots }),
    ...createKeptOperations({ retentionStore, copyStore, oldDatabase, onReleased: leaveToServer }),
  };
}
