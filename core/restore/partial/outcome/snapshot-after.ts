import type { SnapshotService } from "#core/backup/snapshots/index.ts";
import type { Logger } from "#core/kernel/logger.ts";
import { type Datacenter, toScopeKey } from "#core/kernel/operations/scope.ts";
import type { Clock } from "#core/kernel/time/clock.ts";
import { minuteMs } from "#core/kernel/time/durations.ts";
import type { ClusterService } from "#core/platform/clusters/index.ts";
import type { PartialRestoreStore } from "../store.ts";

type SnapshotAfterRestoreDeps = {
  store: Pick<PartialRestoreStore, "listSnapshotsDue" | "moveSnapshotsDue">;
  clusters: Pick<ClusterService, "exists">;
  snapshots: Pick<SnapshotService, "findLatestGoodId" | "findLatestAttempt" | "countRunning">;
  listRestoringDatacenters: () => Promise<ReadonlySet<string>>;
  /** Takes a snapshot as `afterRestoreName`. */
  take: (dc: Datacenter) => Promise<unknown>;
  clock: Clock;
  log: Logger;
};

/**
 * Takes a snapshot of each datacenter that a partial restore or an undo has written to since its latest one. Otherwise,
 * the next restore would bring the replaced values back.
 */
export async function takeSnapshotsAfterRestores(deps: SnapshotAfterRestoreDeps): Promise<void> {
  const dueSnapshots = await deps.store.listSnapshotsDue();
  if (dueSnapshots.length === 0) return;
  const restoring = await deps.listRestoringDatacenters();
  await Promise.all(
    dueSnapshots
      .filter(({ dc }) => !restoring.has(toScopeKey(dc)))
      .map(({ dc, dueAt }) =>
        takeIfStillDue(deps, dc, dueAt).catch((error: unknown) =>
          deps.log.info({ err: error, ...dc }, "snapshot after a partial restore could not be taken yet"),
        ),
      ),
  );
}

async function takeIfStillDue(deps: SnapshotAfterRestoreDeps, dc: Datacenter, dueAt: Date): Promise<void> {
  const { store, clusters, snapshots, clock } = deps;
  const now = new Date(clock.nowMs());
  // After the clock was set back, no snapshot would be late enough.
  if (dueAt > now) return store.moveSnapshotsDue(dc, dueAt, now);
  const isBackedUp =
    (await clusters.exists(dc.clusterId)) &&
    (await snapshots.findLatestGoodId(dc.clusterId, dc.datacenter)) !== null;
  if (!isBackedUp) return store.moveSnapshotsDue(dc, dueAt, null);
  if ((await snapshots.countRunning(dc.clusterId, dc.datacenter)) > 0) return;
  const attempt = await snapshots.findLatestAttempt(dc);
  if (attempt !== null && attempt.takenAt >= dueAt) {
    if (attempt.state === "verified") return store.moveSnapshotsDue(dc, dueAt, null);
    // Each failure doubles the pause, so that a long outage doesn't fill the history.
    const pauseMs = Math.max(minuteMs, attempt.takenAt.getTime() - dueAt.getTime());
    if (now.getTime() < attempt.takenAt.getTime() + pauseMs) return;
  }
  await deps.take(dc);
}
