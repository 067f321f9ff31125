import type { Clock } from "#core/kernel/time/clock.ts";
import { dayMs } from "#core/kernel/time/durations.ts";

const entriesMax = 10_000;

/** Remembers values of this process for one day, measured by a clock that can't be changed. */
export function createOneDayCache<T>(clock: Clock) {
  const entries = new Map<string, { atMs: number; value: T }>();
  const isFresh = ({ atMs }: { atMs: number }): boolean => clock.monotonicMs() - atMs < dayMs;
  return {
    get(key: string): T | null {
      const entry = entries.get(key);
      return entry !== undefined && isFresh(entry) ? entry.value : null;
    },
    set(key: string, value: T): void {
      if (entries.size >= entriesMax)
        for (const [otherKey, entry] of entries) if (!isFresh(entry)) entries.delete(otherKey);
      entries.set(key, { atMs: clock.monotonicMs(), value });
    },
    delete: (key: string) => entries.delete(key),
  };
}
