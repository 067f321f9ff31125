import { type Datacenter, keyOf } from "#core/kernel/permission.ts";
import type { TakenSnapshot } from "./history-store.ts";
import type { OfferDeps } from "./offers.ts";

export type LeaderReading = Datacenter & { sinceMs: number; raftIndex: number | null; indexAskedMs?: number };
type Watched = {
  snapshot: TakenSnapshot | undefined;
  /** The snapshot had ended by then. */
  knownMs: number;
  /** The start of the datacenter's state when the snapshot was read. null: there may be a later snapshot. */
  sinceMs: number | null;
  /** The times of the last checks, if they were all below the snapshot. */
  lowChecks: Set<number>;
};

/** Autopilot's index is a few seconds old. That is Consul's time, so it doesn't depend on Snapkeep's clock. */
const autopilotLagMs = 10_000;

/** Compares each leader's raft index with that of the latest snapshot. While all is well, that needs no query. */
export function createLeaderWatch({ store, clock }: OfferDeps) {
  const watches = new Map<string, Watched>();

  async function load(reading: LeaderReading): Promise<Watched> {
    const before = watches.get(keyOf(reading));
    const snapshot = await store.endedBefore(reading, clock.seenMs());
    const isSame = before !== undefined && before.snapshot?.id === snapshot?.id;
    const watched = {
      ...(isSame ? before : { snapshot, knownMs: performance.now(), lowChecks: new Set<number>() }),
      sinceMs: reading.sinceMs,
    };
    watches.set(keyOf(reading), watched);
    return watched;
  }

  return {
    /** @returns the snapshot that the leader is below, or null. `isCertain`: two checks in a row have shown that. */
    async judge(reading: LeaderReading): Promise<{ snapshot: TakenSnapshot; isCertain: boolean } | null> {
      const { raftIndex, indexAskedMs, sinceMs } = reading;
      const isBelow = ({ snapshot }: Watched): boolean =>
        indexAskedMs !== undefined && (raftIndex ?? 0) < (snapshot?.raftIndex ?? 0);
      const known = watches.get(keyOf(reading));
      const watched = known?.sinceMs === sinceMs && !isBelow(known) ? known : await load(reading);
      const { snapshot, knownMs, lowChecks } = watched;
      if (snapshot === undefined || indexAskedMs === undefined || !isBelow(watched)) {
        lowChecks.clear();
        return null;
      }
      if (indexAskedMs - knownMs >= autopilotLagMs && lowChecks.size < 2) lowChecks.add(indexAskedMs);
      return { snapshot, isCertain: lowChecks.size === 2 };
    },
    onSnapshot(dc: Datacenter): void {
      const watched = watches.get(keyOf(dc));
      if (watched !== undefined) watched.sinceMs = null;
    },
  };
}
