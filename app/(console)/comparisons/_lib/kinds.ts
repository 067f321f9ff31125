import type { KindDifference } from "#core/inspect/comparisons/contract.ts";
import { formatCountWithNoun } from "#core/kernel/text/format-text.ts";

type Counts = Pick<KindDifference, "added" | "changed" | "removed">;

export const sumDifferences = (counts: Counts): number => counts.added + counts.changed + counts.removed;

export const churnText =
  "Churn is Consul's bookkeeping, such as indexes, tombstones and sessions, and writes that change no value.";

/** Empty if there are none. */
export function describeRewrittenKeys(kinds: readonly KindDifference[]): string {
  const count = kinds.find(({ kind }) => kind === "kv")?.churn ?? 0;
  if (count === 0) return "";
  return `${formatCountWithNoun(count, "key was", "keys were")} written again with the same value.`;
}
