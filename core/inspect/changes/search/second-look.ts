import { setTimeout as sleep } from "node:timers/promises";
import type { SnapshotService } from "#core/backup/snapshots/index.ts";
import { groupBy } from "#core/kernel/collections/group-by.ts";
import type { Logger } from "#core/kernel/logger.ts";
import { type Datacenter, toScopeKey } from "#core/kernel/operations/scope.ts";
import { createRounds } from "#core/kernel/rounds.ts";
import { isPlannedTimeDue, type SeenClock } from "#core/kernel/time/clock.ts";
import { hourMs, minuteMs } from "#core/kernel/time/durations.ts";
import type { ClusterService } from "#core/platform/clusters/index.ts";
import { isLargeLoss, lossKeptMs, type StoredLoss, secondLookMs } from "../losses/loss.ts";
import type { LossStore } from "../losses/store.ts";

const checkEveryMs = 15_000;
/** If the snapshot hasn't confirmed a loss in this time, it is sent anyway. */
const patienceMs = 10 * minuteMs;
/** A round waits this long for its snapshots. Slower ones are searched with their summary. */
const quickSnapshotMs = 5_000;

/**
 * Takes the snapshots that a warning or a critical loss needs: as the second look, after Snapkeep wrote records back,
 * and when they are back, so that the latest snapshot has them.
 * Lost writes that were restored get one, too, or the next loss would bring the old values back. It also forgets old losses.
 */
export function createLossFollowUpWorker(deps: {
  store: LossStore;
  clusters: Pick<ClusterService, "exists" | "get">;
  snapshots: Pick<SnapshotService, "waitUntilEnded" | "findLatestAttempt" | "countRunning">;
  take: (dc: Datacenter) => Promise<{ id: string }>;
  searchLosses: (dc: Datacenter) => Promise<unknown>;
  /** Datacenters that Snapkeep is writing to, by `toScopeKey`. */
  restoringDatacenters: () => Promise<ReadonlySet<string>>;
  /** When Snapkeep last wrote something back there, since then. */
  findLastWriteTime: (dc: Datacenter, since: Date) => Promise<Date | null>;
  listRestoresFromOffers: (since: Date) => Promise<readonly (Datacenter & { appliedAt: Date | null })[]>;
  /** When Snapkeep last found that the datacenter had gone back in time. */
  findWentBackTime: (dc: Datacenter) => Promise<Date | null>;
  everyMs?: number | undefined;
  clock: SeenClock;
  log: Logger;
}) {
  const { store, clusters, snapshots, clock, log } = deps;
  /** Since when this process has wanted a second look, by the ID of the loss. */
  const secondLookSinceMs = new Map<string, number>();

  async function runRound(): Promise<void> {
    await store.removeExpired(new Date(clock.seenMs() - lossKeptMs));
    const since = new Date(clock.nowMs() - hourMs);
    const urgentLosses = await store.listUrgent(since);
    const restores = await deps.listRestoresFromOffers(since);
    if (urgentLosses.every(({ isSeenTwice }) => isSeenTwice)) secondLookSinceMs.clear();
    if (urgentLosses.length + restores.length === 0) return;
    const restoring = await deps.restoringDatacenters();
    const lossesOutsideRestores = urgentLosses.filter((loss) => !restoring.has(toScopeKey(loss)));
    await Promise.all([...groupBy(lossesOutsideRestores, toScopeKey).values()].map(followUpLosses));
    for (const { appliedAt, ...dc } of restores.filter((restore) => !restoring.has(toScopeKey(restore))))
      await takeSnapshotUnlessTakenSince(dc, appliedAt).catch((error: unknown) =>
        log.info({ err: error, ...dc }, "snapshot of the restored writes could not be taken yet"),
      );
  }

  async function followUpLosses(losses: readonly StoredLoss[]): Promise<void> {
    for (const loss of losses)
      await followUpLoss(loss).catch((error: unknown) =>
        log.info({ err: error, lossId: loss.id }, "second snapshot could not be taken yet"),
      );
  }

  async function followUpLoss(loss: StoredLoss): Promise<void> {
    if (!(await clusters.exists(loss.clusterId))) return;
    const isOpen = loss.endedAt === null;
    if (isOpen && isLargeLoss(loss) && (await clusters.get(loss.clusterId)).removalPercent === 0) {
      const by = { markedBy: "snapkeep", reason: "The alert was turned off." };
      return store.transaction((tx) => store.markIntended(loss, by, clock, tx));
    }
    if (isOpen && !loss.isSeenTwice) await takeConfirmingSnapshotOrAlert(loss);
    if (loss.missingInId !== null) await takeSnapshotUnlessTakenSince(loss, loss.endedAt ?? loss.largeUntil);
    // Going back may have returned some of its records. The complete snapshot is only offered once a new one shows that.
    if (isOpen && loss.missingInId !== null)
      await takeSnapshotUnlessTakenSince(loss, await deps.findWentBackTime(loss));
    // If a user has restored the records before any snapshot, nobody knows yet whether tokens went with them.
    const mayHideTokens = loss.missingInId === null && (loss.counts.acl ?? 0) > 0;
    if (isOpen || mayHideTokens)
      await takeSnapshotUnlessTakenSince(loss, await deps.findLastWriteTime(loss, loss.startedAt));
  }

  async function takeConfirmingSnapshotOrAlert(loss: StoredLoss): Promise<void> {
    const due = new Date(loss.startedAt.getTime() + secondLookMs);
    if (!isPlannedTimeDue(due, new Date(clock.nowMs()), 2 * secondLookMs)) return;
    const sinceMs = secondLookSinceMs.get(loss.id) ?? clock.monotonicMs();
    secondLookSinceMs.set(loss.id, sinceMs);
    const confirmWithoutSnapshot = () => store.markSeenTwiceAndAlerted(loss.id, new Date(clock.nowMs()));
    if (clock.monotonicMs() - sinceMs >= patienceMs) return confirmWithoutSnapshot();
    await takeSnapshotUnlessTakenSince(loss, due).catch(async (error: unknown) => {
      await confirmWithoutSnapshot();
      throw error;
    });
    const lastAttempt = await snapshots.findLatestAttempt(loss);
    if (lastAttempt !== null && lastAttempt.takenAt >= due && lastAttempt.state !== "verified")
      await confirmWithoutSnapshot();
  }

  async function takeSnapshotUnlessTakenSince(
    { clusterId, datacenter }: Datacenter,
    since: Date | null,
  ): Promise<void> {
    const dc = { clusterId, datacenter };
    // After the clock was set back, no snapshot would ever be late enough.
    if (since === null || since.getTime() > clock.nowMs()) return;
    if ((await snapshots.countRunning(clusterId, datacenter)) > 0) return;
    const lastAttempt = await snapshots.findLatestAttempt(dc);
    if (lastAttempt !== null && lastAttempt.takenAt >= since) return;
    const { id } = await deps.take(dc);
    const ended = await Promise.race([
      snapshots.waitUntilEnded(id),
      sleep(quickSnapshotMs, null, { ref: false }),
    ]);
    if (ended !== null) await deps.searchLosses(dc);
  }

  const rounds = createRounds(runRound, {
    name: "second looks",
    everyMs: deps.everyMs ?? checkEveryMs,
    log,
    failure: "losses could not be checked",
  });
  return { runRound, start: rounds.start, stop: rounds.stop };
}
