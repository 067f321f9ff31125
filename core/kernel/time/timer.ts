import { setTimeout as sleep } from "node:timers/promises";
import { type Clock, systemClock } from "./clock.ts";

/** Measures durations and waits. Tests inject one that only moves when they say so. */
export type Timer = Pick<Clock, "monotonicMs"> & {
  /** @throws if the signal aborts. */
  sleep(ms: number, signal: AbortSignal | undefined): Promise<void>;
};

export const systemTimer: Timer = {
  monotonicMs: systemClock.monotonicMs,
  sleep: (ms, signal) => sleep(ms, undefined, { signal }),
};
