import { computeCopyExpiryMs } from "#core/backup/destinations/names.ts";
import { computeOverdueAgeMs } from "#core/platform/clusters/names.ts";
import { appendSpan, type TimeSpan } from "./time-spans.ts";

export type RpoSpan = TimeSpan & { minutes: number };
export type OffHostCopyTimes = { takenMs: number; copiedMs: number };

/** When a datacenter had a recent snapshot, and a recent off-host copy. It grows with the gaps, not with the snapshots. */
export type RecentTimes = {
  /** They cover all time. Empty if no RPO is known. */
  rpos: readonly RpoSpan[];
  withSnapshot: TimeSpan[];
  withCopy: TimeSpan[];
  /** The copy of the latest snapshot so far. How long it counts depends on the next snapshot. */
  openCopy: OffHostCopyTimes | null;
  /** When the latest snapshot with a copy was taken. */
  lastCopiedMs: number | null;
};

export const createRecentTimes = (rpos: readonly RpoSpan[]): RecentTimes => ({
  rpos,
  withSnapshot: [],
  withCopy: [],
  openCopy: null,
  lastCopiedMs: null,
});

/** Counts the time for which a snapshot is within the RPO. */
export function addSnapshotSpan({ rpos, withSnapshot }: RecentTimes, takenMs: number): void {
  for (const { fromMs, untilMs, minutes } of rpos)
    appendSpan(
      withSnapshot,
      Math.max(fromMs, takenMs),
      Math.min(untilMs, takenMs + computeOverdueAgeMs(minutes)),
    );
}

/** Counts the time for which a copy is recent. @param nextSnapshotMs null: none follows in the period. */
export function addCopySpan(
  times: RecentTimes,
  { takenMs, copiedMs }: OffHostCopyTimes,
  nextSnapshotMs: number | null,
): void {
  times.lastCopiedMs = Math.max(times.lastCopiedMs ?? takenMs, takenMs);
  for (const { fromMs, untilMs, minutes } of times.rpos) {
    const expiryMs = computeCopyExpiryMs(takenMs, nextSnapshotMs, minutes);
    appendSpan(times.withCopy, Math.max(fromMs, copiedMs), Math.min(untilMs, expiryMs));
  }
}

/**
 * Add the snapshots in the order in which they were taken, and a copy after its own snapshot.
 * @param copiedMs null: this is the snapshot itself, and not its copy.
 */
export function addSnapshotOrCopy(times: RecentTimes, takenMs: number, copiedMs: number | null): void {
  if (times.openCopy !== null && (takenMs > times.openCopy.takenMs || copiedMs !== null)) {
    addCopySpan(times, times.openCopy, takenMs);
    times.openCopy = null;
  }
  if (copiedMs === null) addSnapshotSpan(times, takenMs);
  else times.openCopy = { takenMs, copiedMs };
}
