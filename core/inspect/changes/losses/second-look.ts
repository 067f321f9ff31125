import type { SnapshotService } from "#core/backup/snapshots/index.ts";
import { hasCome, type SeenClock } from "#core/kernel/clock.ts";
import { hourMs, minuteMs } from "#core/kernel/durations.ts";
import type { Logger } from "#core/kernel/logger.ts";
import { type Datacenter, keyOf } from "#core/kernel/permission.ts";
import { createRounds } from "#core/kernel/rounds.ts";
import type { ClusterService } from "#core/platform/clusters/index.ts";
import { isLarge, keptMs, type StoredLoss } from "./loss.ts";
import type { LossStore } from "./store.ts";

const checkEveryMs = 15_000;
/** A snapshot costs Consul more than a live check, so it waits longer. */
const snapshotAfterMs = 10 * minuteMs;

/**
 * Takes a snapshot where the live check isn't enough for a warning or a critical loss: as the second look, after Snapkeep
 * wrote records back, and when they are back, so that the latest snapshot has them. It also forgets old losses.
 */
export function createSecondLooks(deps: {
  store: LossStore;
  clusters: Pick<ClusterService, "exists" | "get">;
  snapshots: Pick<SnapshotService, "newestAttempt" | "runningIn">;
  take: (dc: Datacenter) => Promise<unknown>;
  /** Datacenters that Snapkeep is writing to, by `keyOf`. */
  restoringDatacenters: () => Promise<ReadonlySet<string>>;
  /** When Snapkeep last wrote something back there, since then. */
  writtenAt: (dc: Datacenter, since: Date) => Promise<Date | null>;
  clock: SeenClock;
  log: Logger;
}) {
  const { store, clusters, snapshots, clock, log } = deps;
  /** Since when this process has wanted a second look, by the ID of the loss. */
  const wantedMs = new Map<string, number>();

  async function runRound(): Promise<void> {
    await store.forget(new Date(clock.seenMs() - keptMs));
    const all = await store.urgent(new Date(clock.nowMs() - hourMs));
    if (all.length === 0) return wantedMs.clear();
    const restoring = await deps.restoringDatacenters();
    for (const loss of all) {
      if (restoring.has(keyOf(loss)) || !(await clusters.exists(loss.clusterId))) continue;
      await look(loss).catch((error: unknown) =>
        log.info({ err: error, lossId: loss.id }, "second snapshot could not be taken yet"),
      );
    }
  }

  async function look(loss: StoredLoss): Promise<void> {
    if (loss.endedAt !== null) return takeUnlessSince(loss, loss.missingInId === null ? null : loss.endedAt);
    if (isLarge(loss) && (await clusters.get(loss.clusterId)).removalPercent === 0) {
      const by = { markedBy: "snapkeep", reason: "The alert was turned off." };
      return store.transaction((tx) => store.mark(loss, by, clock, tx));
    }
    if (!loss.isSeenTwice) await lookAgain(loss);
    await takeUnlessSince(loss, await deps.writtenAt(loss, loss.startedAt));
  }

  async function lookAgain(loss: StoredLoss): Promise<void> {
    const now = new Date(clock.nowMs());
    const due = new Date(loss.startedAt.getTime() + snapshotAfterMs);
    if (!hasCome(due, now, 2 * snapshotAfterMs)) return;
    const last = await snapshots.newestAttempt(loss);
    const sinceMs = wantedMs.get(loss.id) ?? clock.monotonicMs();
    wantedMs.set(loss.id, sinceMs);
    // If the second snapshot fails or doesn't come in twice the time, the first look has to be enough.
    const hasFailed = last !== null && last.takenAt >= due && last.state !== "verified";
    if (hasFailed || clock.monotonicMs() - sinceMs >= snapshotAfterMs) await store.believe(loss.id);
    else await takeUnlessSince(loss, due);
  }

  async function takeUnlessSince({ clusterId, datacenter }: Datacenter, since: Date | null): Promise<void> {
    // After the clock was set back, no snapshot would ever be late enough.
    if (since === null || since.getTime() > clock.nowMs()) return;
    if ((await snapshots.runningIn(clusterId, datacenter)) > 0) return;
    const last = await snapshots.newestAttempt({ clusterId, datacenter });
    if (last === null || last.takenAt < since) await deps.take({ clusterId, datacenter });
  }

  const rounds = createRounds(runRound, {
    name: "second looks",
    everyMs: checkEveryMs,
    log,
    failure: "losses could not be checked",
  });
  return { runRound, start: rounds.start, stop: rounds.stop };
}
