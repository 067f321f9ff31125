import { type Datacenter, toScopeKey } from "#core/kernel/operations/scope.ts";
import type { DatacenterHealth } from "#core/platform/clusters/contract.ts";
import type { TakenSnapshot } from "./history-store.ts";
import type { OfferDeps } from "./offers.ts";

type LeaderReading = Datacenter & { sinceMs: number; raftIndex: number | null; indexAskedMs?: number };
type Recovered = Datacenter & Pick<DatacenterHealth, "raftIndex" | "recoveredAt">;
type LeaderWatchState = {
  snapshot: TakenSnapshot | undefined;
  /** The snapshot had ended by then. */
  knownMs: number;
  /** The start of the datacenter's state when the snapshot was read. null: there may be a later snapshot. */
  sinceMs: number | null;
  /** The raft index of the last check that wasn't low. 0: there was none. */
  soundIndex: number;
  /** The times of the last checks, if they were all low. */
  lowChecks: Set<number>;
};

/** Autopilot's index is a few seconds old. That is Consul's time, so it doesn't depend on Snapkeep's clock. */
const autopilotLagMs = 10_000;

/**
 * Compares each leader's raft index with that of the latest snapshot. While all is well, that needs no query. Autopilot
 * repeats its last index if it can't reach a server, so a check is only low if the index has fallen, too.
 */
export function createLeaderWatch({ store, clock }: OfferDeps) {
  const watches = new Map<string, LeaderWatchState>();

  async function loadWatchState(reading: LeaderReading): Promise<LeaderWatchState> {
    const before = watches.get(toScopeKey(reading));
    const snapshot = await store.findLatestSnapshotEndedBy(reading, clock.seenMs());
    const isSame = before !== undefined && before.snapshot?.id === snapshot?.id;
    // A snapshot of a leader that was low begins another history.
    const soundIndex = before?.lowChecks.size === 0 ? before.soundIndex : 0;
    const watched = {
      ...(isSame
        ? before
        : { snapshot, knownMs: performance.now(), soundIndex, lowChecks: new Set<number>() }),
      sinceMs: reading.sinceMs,
    };
    watches.set(toScopeKey(reading), watched);
    return watched;
  }

  return {
    /** @returns the snapshot that the leader is below, or null. `isCertain`: two checks in a row have shown that. */
    async detectLeaderBelowSnapshot(
      reading: LeaderReading,
    ): Promise<{ snapshot: TakenSnapshot; isCertain: boolean } | null> {
      const { raftIndex, indexAskedMs, sinceMs } = reading;
      const isIndexBelowSnapshot = ({ snapshot, soundIndex }: LeaderWatchState): boolean =>
        indexAskedMs !== undefined && (raftIndex ?? 0) < Math.min(snapshot?.raftIndex ?? 0, soundIndex);
      const cachedWatch = watches.get(toScopeKey(reading));
      const watched =
        cachedWatch?.sinceMs === sinceMs && !isIndexBelowSnapshot(cachedWatch)
          ? cachedWatch
          : await loadWatchState(reading);
      const { snapshot, knownMs, lowChecks } = watched;
      if (snapshot === undefined || indexAskedMs === undefined || !isIndexBelowSnapshot(watched)) {
        lowChecks.clear();
        if (indexAskedMs !== undefined) watched.soundIndex = raftIndex ?? 0;
        return null;
      }
      if (indexAskedMs - knownMs >= autopilotLagMs && lowChecks.size < 2) lowChecks.add(indexAskedMs);
      return { snapshot, isCertain: lowChecks.size === 2 };
    },
    /** Whether the leader came back from an outage below the latest snapshot. That alone is no proof. */
    hasRecoveredBelowSnapshot({ raftIndex, recoveredAt, ...dc }: Recovered): boolean {
      const snapshot = watches.get(toScopeKey(dc))?.snapshot;
      if (snapshot === undefined || raftIndex === null) return false;
      return raftIndex < snapshot.raftIndex && snapshot.takenAt < new Date(recoveredAt ?? 0);
    },
    onSnapshot(dc: Datacenter): void {
      const watched = watches.get(toScopeKey(dc));
      if (watched !== undefined) watched.sinceMs = null;
    },
  };
}
