import { formatNumber } from "#app/_ui/text/format.ts";
import type { KindDifference } from "#core/inspect/comparisons/contract.ts";
import { countOf } from "#core/kernel/words.ts";

export type Kind = KindDifference["kind"];

type Counts = Pick<KindDifference, "added" | "changed" | "removed">;

export const differing = (counts: Counts): number => counts.added + counts.changed + counts.removed;

/** How many differences come from Consul itself. Empty if none do. */
export function byConsulWords(kinds: readonly KindDifference[]): string {
  const sum = (of: "migrated" | "lost" | "replicated") => kinds.reduce((all, kind) => all + kind[of], 0);
  const [migrated, lost, replicated] = [sum("migrated"), sum("lost"), sum("replicated")];
  const parts = [
    ...(migrated > 0 ? [`${formatNumber(migrated)} migrated by Consul`] : []),
    ...(lost > 0 ? [`${formatNumber(lost)} that Consul drops in every restore`] : []),
    ...(replicated > 0 ? [`${formatNumber(replicated)} replicated from the primary datacenter`] : []),
  ];
  return parts.length === 0 ? "" : `Of these, ${parts.join(" and ")}.`;
}

/** Sessions come and go automatically. Without churn, they are counted but not listed. */
export const isOftenChurn = (kind: Kind): boolean => kind === "session";

/** Whether the kind is relevant to users. */
export function isListed(kind: KindDifference, churn: boolean): boolean {
  return churn ? differing(kind) + kind.churn > 0 : differing(kind) > 0 && !isOftenChurn(kind.kind);
}

export const churnText =
  "Churn is Consul's bookkeeping, such as indexes, tombstones and sessions, and writes that change no value.";

/** The number of differences that are counted but not listed without churn. */
export function hiddenChurn(kinds: readonly KindDifference[]): number {
  return kinds.reduce((sum, kind) => sum + kind.churn + (isOftenChurn(kind.kind) ? differing(kind) : 0), 0);
}

/** The timeline and the history can't compare values, so they count these keys as changed. Empty if there are none. */
export function rewrittenWords(kinds: readonly KindDifference[]): string {
  const count = kinds.find(({ kind }) => kind === "kv")?.churn ?? 0;
  if (count === 0) return "";
  return `${countOf(count, "key was", "keys were")} written again with the same value. The timeline and the history count that as a change.`;
}
