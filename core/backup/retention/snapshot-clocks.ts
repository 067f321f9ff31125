import type { KeptSnapshot } from "#core/backup/snapshots/index.ts";
import type { RetentionCandidate } from "./plan.ts";

/** A larger difference means that the clock was set, because no clock drifts that far. */
const clockChangeMsMin = 60_000;

export type ClockReadings = {
  /** The current wall-clock time. */
  wallMs: number;
  /** Snapkeep's running time, see core/engine/db/seen-time.ts. */
  seenMs: number;
};

/**
 * What a clock that showed `atMs` at the running time `seenAtMs` would show now, if it was never set and only ran while
 * Snapkeep did.
 */
export function projectClockToNow(atMs: number, seenAtMs: number, { wallMs, seenMs }: ClockReadings): number {
  const ownMs = atMs + seenMs - seenAtMs;
  return Math.abs(ownMs - wallMs) < clockChangeMsMin ? wallMs : ownMs;
}

/**
 * Judges each snapshot by the clock that dated it. While Snapkeep runs, the wall clock and the measured time advance
 * together. While it is stopped, only the wall clock advances. If the wall clock lost time, it was set back.
 */
export function withSnapshotClocks<
  Row extends Pick<KeptSnapshot, "id" | "takenAt" | "receivedAt" | "seenAt" | "isFile">,
>(
  rows: readonly Row[],
  { wallMs, seenMs }: ClockReadings,
): (Row & Required<Pick<RetentionCandidate, "clockSetBacks" | "nowByItsClock">>)[] {
  const byArrival = rows.toSorted((a, b) => b.seenAt - a.seenAt);
  const setBacks = new Map<string, number>();
  /** The first arrival after each set-back of the clock, beginning with the latest set-back. */
  const periodStarts = [wallMs];
  let lastOffsetMs = wallMs - seenMs;
  for (const { id, receivedAt, seenAt } of byArrival) {
    const clockOffsetMs = receivedAt - seenAt;
    if (clockOffsetMs > lastOffsetMs + clockChangeMsMin) periodStarts.push(receivedAt);
    lastOffsetMs = clockOffsetMs;
    periodStarts[periodStarts.length - 1] = receivedAt;
    setBacks.set(id, periodStarts.length - 1);
  }
  /** A file contains its own creation time, so it counts the set-backs since then. */
  const countSetBacksSince = (takenAt: number): number => {
    const beginIndex = periodStarts.findIndex((begin) => takenAt >= begin);
    return beginIndex === -1 ? periodStarts.length - 1 : beginIndex;
  };
  return rows.map((row) => ({
    nowByItsClock: projectClockToNow(row.receivedAt, row.seenAt, { wallMs, seenMs }),
    clockSetBacks: row.isFile ? countSetBacksSince(row.takenAt) : (setBacks.get(row.id) ?? 0),
    ...row,
  }));
}
