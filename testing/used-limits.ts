import {
  type ConcurrencyLimiter,
  concurrencyLimits,
  type LimitedResource,
} from "#core/kernel/operations/limits.ts";

/** The limits that have a slot in use. */
export function usedLimits(counter: ConcurrencyLimiter): LimitedResource[] {
  return (Object.keys(concurrencyLimits) as LimitedResource[]).filter((load) => {
    const releases: (() => void)[] = [];
    try {
      while (releases.length < concurrencyLimits[load].all)
        releases.push(counter.acquireSlot(load, `probe-${releases.length}`));
      return false;
    } catch {
      return true;
    } finally {
      for (const release of releases) release();
    }
  });
}
