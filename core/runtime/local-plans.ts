import type { Deletion } from "#core/backup/deletion/index.ts";
import {
  createCopyStore,
  createDestinationOperations,
  createDestinationService,
  createDrivers,
} from "#core/backup/destinations/index.ts";
import {
  createKeptOperations,
  createOldDatabase,
  createRetentionOperations,
  createRetentionService,
  createRetentionStore,
} from "#core/backup/retention/index.ts";
import {
  createScheduleOperations,
  createScheduleService,
  createScheduleStore,
} from "#core/backup/schedules/index.ts";
import { createBackupStates } from "#core/backup/self/index.ts";
import type { Database } from "#core/engine/db/index.ts";
import { databaseUrl } from "#core/engine/db/index.ts";
import type { SeenClock } from "#core/kernel/clock.ts";
import type { Env } from "#core/kernel/env.ts";
import { noSuch } from "#core/kernel/errors.ts";
import type { Logger } from "#core/kernel/logger.ts";
import type { SecretBox } from "#core/kernel/secret-box.ts";
import { createClusterOperations } from "#core/platform/clusters/index.ts";
import type { createRecords } from "./records.ts";

const notFound = () => Promise.reject(noSuch("snapshot"));

/**
 * Clusters, schedules and retention for the command line. Only changes the settings; starts no jobs and sends no
 * requests.
 */
export function createLocalPlans({
  db,
  env,
  records: { clusters, managed, targets },
  deletion,
  archivesFolder,
  box,
  clock,
}: {
  db: Database;
  env: Env;
  records: ReturnType<typeof createRecords>;
  deletion: Deletion;
  archivesFolder: string;
  box: SecretBox;
  clock: SeenClock;
}) {
  const health = {
    refreshAfterChange: () => undefined,
    datacenters: notFound,
    remove: notFound,
    seen: () => [],
    clusterOf: () => null,
  };
  const snapshots = { get: notFound, scopeOf: notFound, keptOf: notFound, datacenters: async () => [] };
  const common = { clusters, managed, clock };
  const schedules = createScheduleService({ ...common, store: createScheduleStore(db), health });
  const retention = createRetentionService({
    ...common,
    store: createRetentionStore(db),
    snapshots,
    fullIn: notFound,
    lossHolds: notFound,
  });
  const drivers = createDrivers({ box, targets, deletion, isRehearsal: env.isRehearsal });
  const copies = createDestinationService({
    ...common,
    store: createCopyStore(db),
    drivers,
    deletion,
    archivesFolder,
    oldDatabase: { read: async () => null },
    backups: createBackupStates({ db, env, drivers }),
    backsUpDatabase: databaseUrl(env) === null,
    snapshots: { receiveUpload: notFound },
    retention,
  });
  return {
    ...createDestinationOperations({ copies }),
    ...createClusterOperations({ clusters, health, clock }),
    ...createScheduleOperations({ schedules, clusters, retention, reschedule: () => undefined }),
    ...createRetentionOperations({ retention, clusters, snapshots }),
  };
}

/** For `snapkeep release`. The server notices the change in its next round. */
export function createLocalRelease(deps: { db: Database; clock: SeenClock; log: Logger }) {
  const stores = { retention: createRetentionStore(deps.db), copies: createCopyStore(deps.db) };
  const oldDatabase = createOldDatabase({ ...deps, store: stores.retention });
  return createKeptOperations({ stores, oldDatabase, onReleased: () => undefined });
}
