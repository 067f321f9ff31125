import { getExpiryCutoff, type SeenClock } from "#core/kernel/time/clock.ts";
import { dayMs, hourMs } from "#core/kernel/time/durations.ts";
import { offHostRecordsKeptDays, type SharedLoss } from "../names.ts";
import type { OffHostRecordStore } from "../queries/off-host-record-store.ts";
import type { DestinationRecord } from "../store.ts";

export type OffHostRecorder = ReturnType<typeof createOffHostRecorder>;

/** Keeps a record of off-host copies. Its first look at a destination also adds the copies of earlier versions. */
export function createOffHostRecorder(deps: {
  store: OffHostRecordStore;
  detectSharedLoss: (destination: DestinationRecord) => Promise<SharedLoss | null>;
  clock: SeenClock;
}) {
  const { store, clock } = deps;
  const lastLooksMs = new Map<string, number>();
  const getCutoff = (): Date => getExpiryCutoff(clock, offHostRecordsKeptDays * dayMs);
  let tidiedMs = Number.NEGATIVE_INFINITY;

  return {
    async recordNewCopies(destination: DestinationRecord): Promise<void> {
      if ((await deps.detectSharedLoss(destination)) !== null) return;
      const nowMs = clock.nowMs();
      // The hour covers a clock that was set back a little. After a larger step, the copies' next check records them.
      const checkedSince = new Date(Math.min(lastLooksMs.get(destination.id) ?? hourMs, nowMs) - hourMs);
      await store.recordCopies(destination.id, { checkedSince, takenSince: getCutoff() });
      lastLooksMs.set(destination.id, nowMs);
    },

    /** Notes when the records began, and deletes old ones once a day. */
    async beginAndExpireRecords(): Promise<void> {
      if (clock.monotonicMs() - tidiedMs < dayMs) return;
      if ((await store.readStartTime()) === null) await store.setStartTime(new Date(clock.nowMs()));
      await store.removeTakenBefore(getCutoff());
      tidiedMs = clock.monotonicMs();
    },
  };
}
