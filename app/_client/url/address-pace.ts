// WebKit allows 100 changes of the address in ten seconds. Next.js repeats each of ours, and crashes if that is refused.
const windowMs = 10_000;
/** Leaves room for a few links. */
const writesMax = 45;
/** Combines quick changes, such as the letters of a word. */
const quickGapMs = 50;
const quickWritesMax = 15;
/** A longer series, as from a held key, gets 25 more writes. That leaves five for urgent ones. */
const slowGapMs = 400;

/** Says when the address can be written next. */
export function createAddressPace() {
  let writtenMs: number[] = [];
  const listRecentWrites = (nowMs: number) => writtenMs.filter((ms) => nowMs - ms < windowMs);
  return {
    noteWrite(nowMs: number): void {
      writtenMs = [...listRecentWrites(nowMs), nowMs];
    },
    /** @param isUrgent it only waits at the limit. @returns 0 or less: the address can be written now. */
    computeWaitMs(nowMs: number, isUrgent: boolean): number {
      const recentMs = listRecentWrites(nowMs);
      if (recentMs.length >= writesMax) return Math.min(...recentMs) + windowMs - nowMs;
      if (isUrgent) return 0;
      return Math.max(...recentMs) + (recentMs.length < quickWritesMax ? quickGapMs : slowGapMs) - nowMs;
    },
  };
}
