import { type Limits, type Load, limits } from "#core/kernel/limits.ts";

/** The limits of which anyone holds a slot. */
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
