import { createAuditService } from "#core/platform/audit/index.ts";
import { createClusterService, createClusterStore } from "#core/platform/clusters/index.ts";
import { noProxies } from "#core/engine/consul/proxies.ts";
import { createCopyStore } from "#core/backup/destinations/store.ts";
import { createLogger } from "#core/kernel/logger.ts";
import { createManagedSettings } from "#core/kernel/managed-settings.ts";
import { createSecretBox } from "#core/kernel/secret-box.ts";
import { createTargetPolicy } from "#core/kernel/target-policy.ts";
import { noRules } from "#core/backup/retention/names.ts";
import { createOldDatabase } from "#core/backup/retention/old-database.ts";
import { createRetentionService, type Full } from "#core/backup/retention/service.ts";
import { createRetentionStore, type RetentionRecord } from "#core/backup/retention/store.ts";
import { createSnapshotService } from "#core/backup/snapshots/service.ts";
import { testChainKey } from "./audit-log.ts";
import { type DeletionFixture, daysAgo } from "./deletion-fixture.ts";

export type RetentionFixture = ReturnType<typeof withRetention>;

const log = createLogger("silent");
const box = createSecretBox(testChainKey);

/** Adds the services for snapshots and retention to a room. They never call Consul here. */
export function withRetention(fixture: DeletionFixture) {
  const { db, clock, deletion, folder } = fixture;
  const managed = createManagedSettings();
  const clusters = createClusterService({
    store: createClusterStore(db),
    box,
    clock,
    managed,
    targets: createTargetPolicy(false),
    proxies: noProxies,
  });
  const snapshots = createSnapshotService({
    db,
    clock,
    log,
    deletion,
    clusters,
    archives: deletion.archives,
    audit: createAuditService({ db, clock, log, folder, chainKey: testChainKey }),
    runner: "test",
    timeouts: { firstByteMs: 1, idleMs: 1 },
    fingerprintKey: testChainKey,
    bytesPerDay: 0,
    mayBeNew: false,
    takesAtOnce: 1,
    recordsFault: () => null,
  });
  /** What the features above retention report. The sets have datacenters by `keyOf`. */
  const emptied = new Set<string>();
  /** Until when these datacenters had their records. */
  const removal = { fullUntil: Number.POSITIVE_INFINITY };
  const full: Full = { latest: null, before: new Set() };
  const store = createRetentionStore(db);
  const fullOf = async () => full;
  const at = daysAgo(400);

  return {
    ...fixture,
    log,
    managed,
    snapshots,
    store,
    emptied,
    full,
    removal,
    fullUntil: async () => new Map([...emptied].map((key) => [key, removal.fullUntil])),
    oldDatabase: createOldDatabase({ store, clock, log }),
    copies: createCopyStore(db),
    retention: createRetentionService({ store, clusters, snapshots, managed, clock, fullOf }),
    addCluster: (id: string) =>
      db.prisma.cluster.create({
        data: { id, name: id, source: "console", addressesJson: "[]", createdAt: at, updatedAt: at },
      }),
    /** By default, old rules of the cluster `c` that keep the last snapshot. */
    putRules(change: Partial<RetentionRecord> = {}) {
      const times = { createdAt: at, updatedAt: at, seenAt: at };
      const own = { id: "g", clusterId: "c", datacenter: null, enabled: true, byName: "ada" };
      return store.put({ ...noRules, last: 1, ...own, ...times, ...change }, db.prisma);
    },
  };
}
