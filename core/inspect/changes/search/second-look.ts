import { setTimeout as sleep } from "node:timers/promises";
import type { SnapshotService } from "#core/backup/snapshots/index.ts";
import { afterRestoreName, lossCheckName } from "#core/backup/snapshots/names.ts";
import type { Logger } from "#core/kernel/logger.ts";
import { type Datacenter, toScopeKey } from "#core/kernel/operations/scope.ts";
import { createRounds } from "#core/kernel/rounds.ts";
import { isPlannedTimeDue, type SeenClock } from "#core/kernel/time/clock.ts";
import { hourMs, minuteMs } from "#core/kernel/time/durations.ts";
import type { ClusterService } from "#core/platform/clusters/index.ts";
import { isLargeLoss, lossKeptMs, mayHideTokens, type StoredLoss, secondLookMs } from "../losses/loss.ts";
import { sumPartCounts } from "../losses/lost-counts.ts";
import { isLossOpen, isLossWaiting } from "../losses/state.ts";
import type { LossStore } from "../losses/store.ts";
import { countExistingKeys, selectAbsentParts } from "../names.ts";

const checkEveryMs = 15_000;
/** If the snapshot hasn't confirmed a loss in this time, it is sent anyway. */
const patienceMs = 10 * minuteMs;
/** A sync that recreates its folder every minute must not cause a snapshot each time. */
const recreatedPauseMs = 15 * minuteMs;
/** A round waits this long for its snapshots. Slower ones are searched with their summary. */
const quickSnapshotMs = 5_000;

/**
 * Takes the snapshots that a warning or a critical loss needs: as the second look, after Snapkeep wrote records back,
 * and when they are back, so that the latest snapshot has them.
 * The snapshots that follow partial restores come first, because the losses can use them. It also forgets old losses.
 */
export function createLossFollowUpWorker(deps: {
  store: LossStore;
  clusters: Pick<ClusterService, "exists" | "get">;
  snapshots: Pick<SnapshotService, "waitUntilEnded" | "findLatestAttempt" | "countRunning">;
  /** @param byName the name of the system caller */
  take: (dc: Datacenter, byName: string) => Promise<{ id: string }>;
  searchLosses: (dc: Datacenter) => Promise<unknown>;
  /** Datacenters that Snapkeep is writing to, by `toScopeKey`. */
  restoringDatacenters: () => Promise<ReadonlySet<string>>;
  /** When Snapkeep last wrote something back there, since then. */
  findLastWriteTime: (dc: Datacenter, since: Date) => Promise<Date | null>;
  takeSnapshotsAfterRestores: (take: (dc: Datacenter) => Promise<void>) => Promise<void>;
  /** When Snapkeep last found that the datacenter had gone back in time. */
  findWentBackTime: (dc: Datacenter) => Promise<Date | null>;
  /** When the deletion check found a key that was recreated after the latest snapshot. */
  findRecreatedTime: (dc: Datacenter) => Date | undefined;
  everyMs?: number;
  clock: SeenClock;
  log: Logger;
}) {
  const { store, clusters, snapshots, clock, log } = deps;
  /** Since when this process has wanted a second look, by the ID of the loss. */
  const secondLookSinceMs = new Map<string, number>();
  /** When recreated keys can cause the next snapshot, by `toScopeKey`. */
  const pausedUntilMs = new Map<string, number>();

  async function runRound(): Promise<void> {
    await store.removeExpired(new Date(clock.seenMs() - lossKeptMs), new Date(clock.nowMs()));
    await deps.takeSnapshotsAfterRestores((dc) => takeAndSearch(dc, afterRestoreName));
    await visitLosses(await store.listWithOpenQuestions(), answerQuestions);
    const since = new Date(clock.nowMs() - hourMs);
    const urgentLosses = await store.listUrgent(since);
    if (!urgentLosses.some(isLossWaiting)) secondLookSinceMs.clear();
    await visitLosses(urgentLosses, followUpLoss);
  }

  /** One loss after the other in each datacenter that exists, and that Snapkeep isn't writing to. */
  async function visitLosses(
    losses: readonly StoredLoss[],
    visit: (loss: StoredLoss) => Promise<void>,
  ): Promise<void> {
    if (losses.length === 0) return;
    const restoring = await deps.restoringDatacenters();
    async function visitInTurn(datacenterLosses: readonly StoredLoss[]): Promise<void> {
      for (const loss of datacenterLosses)
        if (!restoring.has(toScopeKey(loss)) && (await clusters.exists(loss.clusterId)))
          await visit(loss).catch((error: unknown) =>
            log.info({ err: error, lossId: loss.id }, "snapshot for a loss could not be taken yet"),
          );
    }
    await Promise.all(Map.groupBy(losses, toScopeKey).values().map(visitInTurn));
  }

  /** Only a snapshot shows the tokens of a deleted policy, and the values of keys that exist again. */
  async function answerQuestions(loss: StoredLoss): Promise<void> {
    await takeSnapshotUnlessTakenSince(loss, await findQuestionTime(loss));
    const key = toScopeKey(loss);
    if (clock.monotonicMs() < (pausedUntilMs.get(key) ?? 0)) return;
    if (await takeSnapshotUnlessTakenSince(loss, deps.findRecreatedTime(loss) ?? null))
      pausedUntilMs.set(key, clock.monotonicMs() + recreatedPauseMs);
  }

  async function findQuestionTime(loss: StoredLoss): Promise<Date | null> {
    if (mayHideTokens(loss)) return loss.grewAt;
    // Names that trickle in would get a snapshot every minute. They wait for the next one, and so does a small loss.
    const uncomparedCount = countExistingKeys(loss.parts, "uncompared");
    const areHalfBack =
      uncomparedCount > 0 && uncomparedCount >= sumPartCounts(selectAbsentParts(loss.parts));
    if (loss.level === "small" || !areHalfBack) return null;
    const checkedAt = (await store.findLostRecords(loss.id))?.missing?.checkedAt;
    return checkedAt === undefined ? null : new Date(checkedAt.atMs);
  }

  async function followUpLoss(loss: StoredLoss): Promise<void> {
    const isOpen = isLossOpen(loss);
    if (isOpen && isLargeLoss(loss) && (await clusters.get(loss.clusterId)).removalPercent === 0) {
      const by = { markedBy: "snapkeep", reason: "The alert was turned off." };
      return store.transaction((tx) => store.markIntended(loss, by, clock, tx));
    }
    if (isLossWaiting(loss)) await takeConfirmingSnapshotOrAlert(loss);
    if (loss.missingInId !== null) await takeSnapshotUnlessTakenSince(loss, loss.endedAt ?? loss.largeUntil);
    // Going back may have returned some of its records. The complete snapshot is only offered once a new one shows that.
    if (isOpen && loss.missingInId !== null)
      await takeSnapshotUnlessTakenSince(loss, await deps.findWentBackTime(loss));
    // If a user has restored the records before any snapshot, nobody knows yet whether tokens went with them.
    const areTokensUnchecked = loss.missingInId === null && (loss.counts.acl ?? 0) > 0;
    if (isOpen || areTokensUnchecked)
      await takeSnapshotUnlessTakenSince(loss, await deps.findLastWriteTime(loss, loss.startedAt));
  }

  async function takeConfirmingSnapshotOrAlert(loss: StoredLoss): Promise<void> {
    const due = new Date(loss.startedAt.getTime() + secondLookMs);
    if (!isPlannedTimeDue(due, new Date(clock.nowMs()), 2 * secondLookMs)) return;
    const sinceMs = secondLookSinceMs.getOrInsert(loss.id, clock.monotonicMs());
    const confirmWithoutSnapshot = () => store.confirmWithoutSecondLook(loss, clock);
    if (clock.monotonicMs() - sinceMs >= patienceMs) return confirmWithoutSnapshot();
    await takeSnapshotUnlessTakenSince(loss, due).catch(async (error: unknown) => {
      await confirmWithoutSnapshot();
      throw error;
    });
    const lastAttempt = await snapshots.findLatestAttempt(loss);
    if (lastAttempt !== null && lastAttempt.takenAt >= due && lastAttempt.state !== "verified")
      await confirmWithoutSnapshot();
  }

  /** @returns whether it has taken one */
  async function takeSnapshotUnlessTakenSince(
    { clusterId, datacenter }: Datacenter,
    since: Date | null,
  ): Promise<boolean> {
    const dc = { clusterId, datacenter };
    // After the clock was set back, no snapshot would ever be late enough.
    if (since === null || since.getTime() > clock.nowMs()) return false;
    if ((await snapshots.countRunning(clusterId, datacenter)) > 0) return false;
    const lastAttempt = await snapshots.findLatestAttempt(dc);
    if (lastAttempt !== null && lastAttempt.takenAt >= since) return false;
    await takeAndSearch(dc, lossCheckName);
    return true;
  }

  async function takeAndSearch(dc: Datacenter, byName: string): Promise<void> {
    const { id } = await deps.take(dc, byName);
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
