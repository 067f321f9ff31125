import { type Limits, type Load, limits } from "#core/kernel/limits.ts";

/** The limits that have a slot in use. */
export function usedLimits(counter: Limits): Load[] {
  return (Object.keys(limits) as Load[]).filter((load) => {
    const releases: (() => void)[] = [];
    try {
      while (releases.length < limits[load].all)
        releases.push(counter.take(load, `probe-${releases.length}`));
      return false;
    } catch {
      return true;
    } finally {
      for (const release of releases) release();
    }
  });
}
