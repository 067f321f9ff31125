// Lists and limits, without zod: the browser imports these.

/**
 * `verified` and `stale`: a snapshot was taken. `retrying`: it failed and will be repeated. `missed`: Snapkeep could
 * not take it. `skipped`: the previous one was still running.
 */
export const runStates = ["running", "retrying", "verified", "stale", "failed", "missed", "skipped"] as const;
export type RunState = (typeof runStates)[number];

/** States without a good snapshot, which users should check. */
export const badRunStates: readonly RunState[] = ["retrying", "stale", "failed", "missed", "skipped"];

export const spreadSecondsMax = 3_600;

/** What an RPO that follows a schedule adds to its longest interval: time for the snapshot and its retries. */
export const runAllowanceMinutes = 60;
