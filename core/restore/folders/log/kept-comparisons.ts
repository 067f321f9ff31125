import { plannedKeysMax } from "#core/restore/partial/contract.ts";
import type { FolderNowStep } from "../contract.ts";
import type { KeyDifference } from "./key-changes.ts";

/** All differences between a snapshot and the live folder, in the order of their names. */
export type LiveComparison = Pick<
  FolderNowStep,
  "checkedAt" | "counts" | "keyCount" | "locks" | "revision"
> & {
  differences: readonly KeyDifference[];
};
export type KeptComparisons = ReturnType<typeof createKeptComparisons>;

const keptMs = 60_000;
/** Enough for the largest folder if all of its keys were replaced. */
const differencesMax = 2 * plannedKeysMax;

/** Consul can only list a whole folder. So a comparison stays in memory while its next pages may be requested. */
export function createKeptComparisons() {
  const entries = new Map<string, { comparison: LiveComparison; timer: NodeJS.Timeout }>();

  function forget(key: string): void {
    clearTimeout(entries.get(key)?.timer);
    entries.delete(key);
  }

  return {
    find: (key: string): LiveComparison | null => entries.get(key)?.comparison ?? null,

    /** Drops the least recently used comparisons if there are too many differences. */
    keep(key: string, comparison: LiveComparison): void {
      forget(key);
      let total = comparison.differences.length;
      for (const [olderKey, older] of [...entries].reverse()) {
        total += older.comparison.differences.length;
        if (total > differencesMax) forget(olderKey);
      }
      entries.set(key, { comparison, timer: setTimeout(() => entries.delete(key), keptMs).unref() });
    },
  };
}
