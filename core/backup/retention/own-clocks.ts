import type { KeptSnapshot } from "#core/backup/snapshots/index.ts";
import type { Candidate } from "./plan.ts";

/** More than a clock gains or loses without being set. */
const setMs = 60_000;

export type Now = {
  /** The current wall-clock time. */
  wallMs: number;
  /** The time that Snapkeep saw pass, see core/engine/db/seen-time.ts. */
  seenMs: number;
};

/**
 * The current time of a clock that showed `wallMs` at a moment and was never changed, if it had only run together with
 * Snapkeep.
 */
export function projectClockToNow(atMs: number, seenAtMs: number, { wallMs, seenMs }: Now): number {
  const ownMs = atMs + seenMs - seenAtMs;
  return Math.abs(ownMs - wallMs) < setMs ? wallMs : ownMs;
}

/**
 * Judges each snapshot by the clock that dated it. While Snapkeep runs, the wall clock and the measured time advance
 * together. While it is stopped, only the wall clock advances. If the wall clock lost time, it was set back.
 */
export function withOwnClocks<
  Row extends Pick<KeptSnapshot, "id" | "takenAt" | "receivedAt" | "seenAt" | "isFile">,
>(
  rows: readonly Row[],
  { wallMs, seenMs }: Now,
): (Row & Required<Pick<Candidate, "clockSetBacks" | "nowByItsClock">>)[] {
  const byArrival = rows.toSorted((a, b) => b.seenAt - a.seenAt);
  const setBacks = new Map<string, number>();
  /** The first arrival after each set-back of the clock, beginning with the latest set-back. */
  const begins = [wallMs];
  let ahead = wallMs - seenMs;
  for (const { id, receivedAt, seenAt } of byArrival) {
    const clockOffsetMs = receivedAt - seenAt;
    if (clockOffsetMs > ahead + setMs) begins.push(receivedAt);
    ahead = clockOffsetMs;
    begins[begins.length - 1] = receivedAt;
    setBacks.set(id, begins.length - 1);
  }
  /** A file contains its own creation time, so it counts the set-backs since then. */
  const setBacksOfFile = (takenAt: number): number => {
    const beginIndex = begins.findIndex((begin) => takenAt >= begin);
    return beginIndex === -1 ? begins.length - 1 : beginIndex;
  };
  // The spread comes last: with fields after it, Node 20 needs ten times as long.
  return rows.map((row) => ({
    nowByItsClock: projectClockToNow(row.receivedAt, row.seenAt, { wallMs, seenMs }),
    clockSetBacks: row.isFile ? setBacksOfFile(row.takenAt) : (setBacks.get(row.id) ?? 0),
    ...row,
  }));
}
