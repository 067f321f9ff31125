import { type CheckCounts, readChecksIndex, readHealthCheckCounts } from "#core/engine/consul/index.ts";
import type { Clock } from "#core/kernel/time/clock.ts";
import { minuteMs } from "#core/kernel/time/durations.ts";

export type CheckCounter = (...args: Parameters<typeof readHealthCheckCounts>) => Promise<CheckCounts | null>;

/** Up to 250 checks can be counted every five seconds, and 3,000 or more once a minute. */
const pauseMsPerCheck = 20;

/**
 * Counts the health checks of one datacenter again and again. A count downloads all of them from servers that are busy
 * after a restore, so it is only repeated after a check has changed, and the more there are, the later.
 */
export function createCachedHealthCheckCounter(clock: Clock): CheckCounter {
  let last: { counts: CheckCounts; index: number | null; nextAtMs: number } | null = null;
  return async (client, where) => {
    const index = await readChecksIndex(client, where);
    const isUnchanged = index !== null && index === last?.index;
    // A token that can't read anything yet gets an empty list.
    if (last !== null && last.counts.total > 0 && (isUnchanged || clock.monotonicMs() < last.nextAtMs))
      return last.counts;
    const counts = await readHealthCheckCounts(client, where);
    const pauseMs = Math.min(minuteMs, counts.total * pauseMsPerCheck);
    last = { counts, index, nextAtMs: clock.monotonicMs() + pauseMs };
    return counts;
  };
}
