/** The only source of time. Tests inject their own clock, also one that jumps. */
export type Clock = {
  /** Wall-clock time in milliseconds since the Unix epoch. It can jump. */
  nowMs(): number;
  /** Milliseconds that only increase, for durations. */
  monotonicMs(): number;
};

/**
 * A clock that also knows how much time passed while Snapkeep was running. Minimum ages and lifetimes use it.
 */
export type SeenClock = Clock & {
  /** Increases only while Snapkeep runs, whatever the wall clock is set to. See core/engine/db/seen-time.ts. */
  seenMs(): number;
};

/** Returns the time before which rows can be deleted, even if the wall clock is ahead. */
export const getExpiryCutoff = (clock: SeenClock, ageMs: number): Date =>
  new Date(Math.min(clock.nowMs(), clock.seenMs()) - ageMs);

/**
 * Whether a planned time is due. A time further away than the longest wait was planned before the clock was
 * set back, so it counts as due.
 */
export const isPlannedTimeDue = (at: Date | null, now: Date, longestWaitMs: number): boolean =>
  at === null || at <= now || at.getTime() - now.getTime() > longestWaitMs;

export const systemClock: Clock = {
  nowMs: () => Date.now(),
  monotonicMs: () => performance.now(),
};
