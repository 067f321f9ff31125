import { createDestinationOperations } from "#core/backup/destinations/index.ts";
import { createKeptOperations, createRetentionOperations } from "#core/backup/retention/index.ts";
import { createScheduleOperations } from "#core/backup/schedules/index.ts";
import { createClusterOperations } from "#core/platform/clusters/index.ts";
import type { BackupServices } from "../services.ts";

/** A command has no workers to tell. The server notices a change in its next round. */
const leaveToServer = (): void => undefined;

/** Clusters, schedules, retention and destinations for the command line. */
export function createLocalPlans(services: BackupServices) {
  return {
    ...createDestinationOperations(services),
    ...createClusterOperations(services),
    ...createScheduleOperations({ ...services, reschedule: leaveToServer }),
    ...createRetentionOperations(services),
    ...createKeptOperations({ ...services, onReleased: leaveToServer }),
  };
}
