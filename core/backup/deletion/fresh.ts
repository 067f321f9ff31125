import type { Clock } from "#core/kernel/clock.ts";
import { dayMs } from "#core/kernel/durations.ts";

const most = 10_000;

/** Remembers values of this process for one day, measured by a clock that can't be changed. */
export function createFresh<T>(clock: Clock) {
  const seen = new Map<string, { atMs: number; value: T }>();
  const isFresh = ({ atMs }: { atMs: number }): boolean => clock.monotonicMs() - atMs < dayMs;
  return {
    get(key: string): T | null {
      const entry = seen.get(key);
      return entry !== undefined && isFresh(entry) ? entry.value : null;
    },
    set(key: string, value: T): void {
      if (seen.size >= most) for (const [old, entry] of seen) if (!isFresh(entry)) seen.delete(old);
      seen.set(key, { atMs: clock.monotonicMs(), value });
    },
    delete: (key: string) => seen.delete(key),
  };
}
