// Lists and limits, without zod: the browser imports these.

/**
 * `verified` and `stale`: a snapshot was taken. `retrying`: it failed and will be repeated. `missed`: Snapkeep could
 * not take it. `skipped`: the previous one was still running.
 */
export const runStates = ["running", "retrying", "verified", "stale", "failed", "missed", "skipped"] as const;
export type RunState = (typeof runStates)[number];

/** States without a good snapshot, which users should check. */
export const badStates: readonly RunState[] = ["retrying", "stale", "failed", "missed", "skipped"];

export const spreadSecondsMax = 3_600;

/** Numbers of hours that divide a day evenly. */
const steps = [1, 2, 3, 4, 6, 8, 12, 24];

/**
 * A schedule that meets an objective: twice as often as necessary, so that one failure doesn't matter, and at least
 * once a day.
 */
export function cronFor(objectiveMinutes: number, minute: number): string {
  const most = objectiveMinutes / 2;
  if (most < 60) {
    const step = [30, 20, 15, 10, 5, 2, 1].find((one) => one <= most) ?? 1;
    return `*/${step} * * * *`;
  }
  const step = steps.findLast((hours) => hours * 60 <= most) ?? 1;
  if (step === 1) return `${minute} * * * *`;
  const hours = Array.from({ length: 24 / step }, (_, index) => (index * step + (minute % step)) % 24);
  return `${minute} ${hours.join(",")} * * *`;
}
