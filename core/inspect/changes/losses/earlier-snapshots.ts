import type { Logger } from "#core/kernel/logger.ts";
import { toScopeKey } from "#core/kernel/operations/scope.ts";
import type { Clock } from "#core/kernel/time/clock.ts";
import { dayMs, minuteMs } from "#core/kernel/time/durations.ts";
import type { EarlierSnapshot } from "../contract.ts";
import { countLostRecordsPresent } from "./count-lost-records.ts";
import { createSnapshotInventory, type IndexDeps, openIndexWithRetry } from "./inventory.ts";
import type { StoredLoss } from "./loss.ts";
import type { MissingRecordSet } from "./missing.ts";
import type { LossStore } from "./store.ts";

/** `unreadIds`: the snapshots that would be the better choice if they have the records, which is unknown so far. */
type EarlierSnapshotFinding = { snapshot: EarlierSnapshot | null; unreadIds: string[] };
/** `parts` null: the index couldn't be read. */
type SnapshotCounts = { parts: EarlierSnapshot["parts"] | null; atMs: number };
type Candidates = Awaited<ReturnType<LossStore["listAllTaken"]>>;
export type FindEarlierSnapshots = ReturnType<typeof createEarlierSnapshotFinder>;

/** Pages and alerts wait for the answer. So a long history is read over several calls. */
const readingMsPerCall = 1_000;
const retryAfterMs = 10 * minuteMs;

/** For open losses whose own snapshot is gone, finds the latest earlier good one that has some of their records. */
export function createEarlierSnapshotFinder(
  deps: IndexDeps & { store: LossStore; clock: Clock; log: Logger },
) {
  const { store, clock, log } = deps;
  const memories = new Map<
    string,
    { state: string; usedMs: number; readings: Map<string, SnapshotCounts> }
  >();

  /** The results by snapshot ID. They are valid until the loss's records change. */
  function getCountCacheOfLoss({ id, parts, grewAt }: StoredLoss): Map<string, SnapshotCounts> {
    const state = JSON.stringify([parts, grewAt]);
    const memory = memories.get(id);
    const readings = memory?.state === state ? memory.readings : new Map<string, SnapshotCounts>();
    memories.set(id, { state, usedMs: clock.monotonicMs(), readings });
    return readings;
  }

  const needsCounting = (reading: SnapshotCounts | undefined): boolean =>
    reading === undefined || (reading.parts === null && clock.monotonicMs() - reading.atMs > retryAfterMs);

  async function countLostRecordsInSnapshot(
    snapshotId: string,
    missing: MissingRecordSet | null,
  ): Promise<SnapshotCounts["parts"]> {
    const index = missing && (await openIndexWithRetry(deps, snapshotId));
    return (
      missing && index && countLostRecordsPresent(createSnapshotInventory(index), missing).catch(() => null)
    );
  }

  async function findSnapshotWithLostRecords(
    loss: StoredLoss,
    candidates: Candidates,
    budget: { ms: number },
  ): Promise<EarlierSnapshotFinding> {
    const readings = getCountCacheOfLoss(loss);
    const unreadIds: string[] = [];
    let missing: MissingRecordSet | null = null;
    for (const { id, takenAt } of candidates) {
      if (takenAt > (loss.snapshotAt ?? loss.startedAt)) continue;
      if (budget.ms > 0 && needsCounting(readings.get(id))) {
        const atMs = clock.monotonicMs();
        missing ??= (await store.findLostRecords(loss.id))?.missing ?? null;
        readings.set(id, { parts: await countLostRecordsInSnapshot(id, missing), atMs });
        budget.ms -= clock.monotonicMs() - atMs;
      }
      const parts = readings.get(id)?.parts ?? null;
      if (parts === null) unreadIds.push(id);
      else if (parts.length > 0)
        return { snapshot: { snapshotId: id, takenAt: takenAt.toISOString(), parts }, unreadIds };
    }
    return { snapshot: null, unreadIds };
  }

  /** @returns the findings by the ID of the loss. A loss that is only known from counts has no records to look for. */
  return async (losses: readonly StoredLoss[]): Promise<Map<string, EarlierSnapshotFinding>> => {
    for (const [id, { usedMs }] of memories) if (clock.monotonicMs() - usedMs > dayMs) memories.delete(id);
    const budget = { ms: readingMsPerCall };
    const findings = new Map<string, EarlierSnapshotFinding>();
    const histories = new Map<string, Candidates>();
    for (const loss of losses.filter(({ parts }) => parts.length > 0)) {
      const candidates = histories.get(toScopeKey(loss)) ?? (await store.listAllTaken(loss));
      histories.set(toScopeKey(loss), candidates);
      const finding = await findSnapshotWithLostRecords(loss, candidates, budget);
      findings.set(loss.id, finding);
      // Pages and alerts must work on a full disk, too. The next call tries again.
      if (finding.snapshot !== null)
        await store.earlierOffers
          .add(loss.id, finding.snapshot.snapshotId)
          .catch((error: unknown) =>
            log.warn({ err: error }, "earlier snapshot of a loss could not be saved"),
          );
    }
    return findings;
  };
}
