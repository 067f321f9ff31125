import type { SnapshotService } from "#core/backup/snapshots/index.ts";
import type { Database } from "#core/engine/db/index.ts";
import type { ContentsService } from "#core/inspect/contents/index.ts";
import type { Logger } from "#core/kernel/logger.ts";
import type { Clock } from "#core/kernel/time/clock.ts";
import type { ClusterService, HealthMonitor } from "#core/platform/clusters/index.ts";
import type { RestoreStore } from "../store.ts";

export type RepairsDeps = {
  db: Database;
  store: RestoreStore;
  clusters: ClusterService;
  health: HealthMonitor;
  snapshots: SnapshotService;
  contents: ContentsService;
  clock: Clock;
  log: Logger;
};
