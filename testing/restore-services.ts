// The services that restores need, without the rest of the runtime, which takes seconds to load.
import path from "node:path";
import { createAuditService } from "#core/platform/audit/index.ts";
import {
  createClusterService,
  createClusterStore,
  createHealthMonitor,
  createSeenDatacenters,
} from "#core/platform/clusters/index.ts";
import { createComparisonService } from "#core/inspect/comparisons/index.ts";
import { readProxies } from "#core/engine/consul/index.ts";
import { createContentsService } from "#core/inspect/contents/index.ts";
import type { Database } from "#core/engine/db/index.ts";
import { createDeletion } from "#core/backup/deletion/index.ts";
import type { SeenClock } from "#core/kernel/clock.ts";
import { minuteMs } from "#core/kernel/durations.ts";
import { readEnv } from "#core/kernel/env.ts";
import { createLogger } from "#core/kernel/logger.ts";
import { createManagedSettings } from "#core/kernel/managed-settings.ts";
import { createSecretBox } from "#core/kernel/secret-box.ts";
import { createTargetPolicy } from "#core/kernel/target-policy.ts";
import { createPartialRestoreService, createPartialRestoreStore } from "#core/restore/partial/index.ts";
import {
  createPreflightChecks,
  createPreflights,
  createRestoreService,
  createRestoreStore,
} from "#core/restore/full/index.ts";
import { createSnapshotService } from "#core/backup/snapshots/index.ts";
import { createLocalStore } from "#core/engine/storage/local/index.ts";

const key = "a key for tests, and for nothing else";
const none = async () => [];

function createBase(db: Database, clock: SeenClock, folder: string) {
  const log = createLogger("silent");
  const box = createSecretBox(key);
  const clusters = createClusterService({
    ...{ box, clock, store: createClusterStore(db), managed: createManagedSettings() },
    ...{ targets: createTargetPolicy(false), proxies: readProxies(readEnv({})) },
  });
  const audit = createAuditService({ db, clock, log, chainKey: key, folder: path.join(folder, "audit") });
  return {
    db,
    clock,
    log,
    box,
    clusters,
    audit,
    runner: "runner",
    fingerprintKey: key,
    onNews: () => undefined,
  };
}

/** Nothing runs in the background. Archives are in the folder `archives`. */
export function createRestoreServices(db: Database, clock: SeenClock, folder: string) {
  const base = createBase(db, clock, folder);
  const filesIn = (name: string) => createLocalStore(path.join(folder, name));
  const stores = { restores: createRestoreStore(db), partialRestores: createPartialRestoreStore(db) };
  const deletion = createDeletion({ db, clock, archives: filesIn("archives") });
  const snapshots = createSnapshotService({
    ...{ ...base, deletion, archives: deletion.archives, mayBeNew: true, recordsFault: () => null },
    ...{ timeouts: { firstByteMs: minuteMs, idleMs: minuteMs }, bytesPerDay: 0, takesAtOnce: 1 },
  });
  const health = createHealthMonitor({
    ...{ ...base, seen: createSeenDatacenters(db), reliance: { taken: none, scheduled: none } },
    ...{ removals: none, isWatched: () => false },
  });
  const reading = { ...base, snapshots, health, contents: createContentsService({ ...base, snapshots }) };
  const comparisons = createComparisonService({
    ...reading,
    live: filesIn("live"),
    results: filesIn("results"),
  });
  const running = async () => ({ restores: 0, partialRestores: 0 });
  const checks = createPreflightChecks({ ...reading, comparisons, running });
  const deps = {
    ...reading,
    store: stores.restores,
    preflights: createPreflights({ ...reading, store: stores.restores, comparisons, checks }),
    partialRestoresIn: stores.partialRestores.writingIn,
    checks: filesIn("checks"),
    ...{ idleTimeoutMs: minuteMs, answerTimeoutMs: minuteMs, watchMs: 10 * minuteMs, settleMs: 0 },
  };
  return {
    ...deps,
    restores: createRestoreService(deps),
    partialRestores: createPartialRestoreService({
      ...reading,
      store: stores.partialRestores,
      restores: stores.restores,
      folder: path.join(folder, "recoveries"),
      timeouts: { firstByteMs: minuteMs, idleMs: minuteMs },
    }),
  };
}
