import type { LastingRecordCounts } from "#core/engine/archive/changes/index.ts";
import { createOneJobPerKey } from "#core/kernel/concurrency/one-job-per-key.ts";
import { waitAtMost } from "#core/kernel/concurrency/wait-at-most.ts";
import { type Datacenter, toScopeKey } from "#core/kernel/operations/scope.ts";
import type { SeenClock } from "#core/kernel/time/clock.ts";
import { minuteMs } from "#core/kernel/time/durations.ts";
import type { LossStore } from "../losses/store.ts";
import { isLargeFall, lostRecordsMin, scalingCountNames } from "../rule/counts.ts";
import type { UsualCounts } from "../usual-counts.ts";
import type { LossSearch } from "./search.ts";

type Deps = {
  store: Pick<LossStore, "listUnsearchedSnapshots" | "findLatestTakenUntil" | "findDeletionCheck">;
  usualCounts: Pick<UsualCounts, "readReadyRecordCounts">;
  search: Pick<LossSearch, "summarizeAndSearchSnapshots">;
  checks: { checkAfterWrite: (dc: Datacenter) => Promise<void> };
  restoringDatacenters: () => Promise<ReadonlySet<string>>;
  clock: SeenClock;
};

/** A page waits this long for a search, which is enough for all but large datacenters. */
const quickSearchMs = 2_000;
/** Counts miss a deletion beside as many additions, so they only vouch for a snapshot this long. */
const countsTrustedMs = 2 * minuteMs;

/**
 * Whether the counts of a snapshot hint at a loss. Keys and nodes come and go all the time, so a few of them don't.
 * @param checkedKeys how many keys the last deletion check saw. It has judged the deletions up to then.
 */
function hasFallenCounts(
  before: LastingRecordCounts,
  counts: LastingRecordCounts,
  checkedKeys: number | null,
): boolean {
  return Object.entries(counts).some(([name, count]) => {
    const earlier = before[name] ?? 0;
    if (name === "keys") return Math.min(earlier, checkedKeys ?? earlier) - count >= lostRecordsMin;
    return scalingCountNames.includes(name) ? isLargeFall(earlier, count) : count < earlier;
  });
}

/** What a status needs while snapshots wait to be searched for losses, or a check is due. */
export function createWaitingSnapshotReader({
  store,
  usualCounts,
  search,
  checks,
  restoringDatacenters,
  clock,
}: Deps) {
  const searches = createOneJobPerKey<unknown>();
  const liveChecks = createOneJobPerKey<void>();
  return {
    /** Starts the search, and waits a moment for it. Later callers don't wait for a slow one again. */
    async searchQuickly(dc: Datacenter): Promise<void> {
      const key = toScopeKey(dc);
      // A new index would slow down a restore.
      if ((await restoringDatacenters()).has(key) || searches.isBusy(key)) return;
      await waitAtMost(
        searches.startUnlessBusy(key, () => search.summarizeAndSearchSnapshots(dc)),
        quickSearchMs,
      );
    },

    /** Starts the check that follows an undo or a partial restore, and waits a moment for it. */
    async checkQuickly(dc: Datacenter): Promise<void> {
      if (!liveChecks.isBusy(toScopeKey(dc)))
        await waitAtMost(
          liveChecks.startUnlessBusy(toScopeKey(dc), () => checks.checkAfterWrite(dc)),
          quickSearchMs,
        );
    },

    async mayShowLoss(dc: Datacenter): Promise<boolean> {
      const waiting = await store.listUnsearchedSnapshots(dc, clock.seenMs());
      const oldestMs = waiting[0]?.seenAt.getTime();
      const searched = oldestMs === undefined ? null : await store.findLatestTakenUntil(dc, oldestMs - 1);
      if (oldestMs === undefined || searched === null) return false;
      if (clock.seenMs() - oldestMs > countsTrustedMs) return true;
      const before = await usualCounts.readReadyRecordCounts(searched.id);
      const checkedKeys = (await store.findDeletionCheck(dc))?.keys ?? null;
      for (const { id } of waiting) {
        const counts = await usualCounts.readReadyRecordCounts(id);
        if (before === null || counts === null || hasFallenCounts(before, counts, checkedKeys)) return true;
      }
      return false;
    },
  };
}
