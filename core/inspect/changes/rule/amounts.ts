import { sumField } from "#core/kernel/collections/sum.ts";
import { getTopFolder } from "#core/kernel/consul/key-folders.ts";
import { dayMs } from "#core/kernel/time/durations.ts";
import type { PathChange, SnapshotChange } from "../contract.ts";
import { type LossKind, lossKinds } from "../names.ts";

/** What the rule reads of a summary. */
export type SummaryAmounts = Pick<SnapshotChange, "takenAt"> & {
  kinds: readonly Pick<SnapshotChange["kinds"][number], "kind" | "added" | "changed" | "removed">[];
  removedFrom: readonly PathChange[];
};

/** The part of a summary's removals that isn't recurring. */
type UnusualRemovals = {
  keyPaths: PathChange[];
  /** By record type, with the keys of `keyPaths` as `kv`. */
  kinds: { kind: LossKind; count: number }[];
  count: number;
};

/** How far back the rule looks. */
export const recurringWindowMs = 7 * dayMs;
const occurrencesMin = 3;

/** The first two levels of folders in a name: `a/b/` for `a/b/c/d`, and `a/` for the key `a/b`. */
export const toTwoLevelFolder = (name: string): string => /^(?:[^/]*\/){0,2}/.exec(name)?.[0] ?? "";

/** `name`: a folder or record type. `group`: the folder's first level, or the record type. */
type Amount = { name: string; group: string; count: number };
type TimedAmount = Amount & { atMs: number };

/**
 * Tells recurring removals from losses. A removal is recurring if the same folder or record type lost at least half as many in three
 * summaries of the seven days before. Summaries leave out locks.
 * @param history the summaries of one datacenter in any order. It can include the judged one and later ones.
 */
export function createRecurringChangeFilter(history: readonly SummaryAmounts[]) {
  const countByFolder = (summary: SummaryAmounts): Amount[] => {
    const counts = new Map<string, number>();
    for (const keyPath of summary.removedFrom) {
      const name = toTwoLevelFolder(keyPath.text);
      counts.set(name, (counts.get(name) ?? 0) + keyPath.removed);
    }
    return [...counts].map(([name, count]) => ({ name, group: getTopFolder(name), count }));
  };
  const countByRecordType = (summary: SummaryAmounts) =>
    summary.kinds
      .map((counts) => {
        const kind = lossKinds.find((lossKind) => lossKind === counts.kind && lossKind !== "kv");
        return kind === undefined ? null : { kind, name: kind, group: kind, count: counts.removed };
      })
      .filter((amount) => amount !== null);
  let groups: Map<string, TimedAmount[]> | undefined;

  function findUnusualRemovals(summary: SummaryAmounts): UnusualRemovals {
    groups ??= Map.groupBy(
      history
        .flatMap((pastSummary) => {
          const atMs = Date.parse(pastSummary.takenAt);
          return [...countByFolder(pastSummary), ...countByRecordType(pastSummary)].map((amount) => ({
            ...amount,
            atMs,
          }));
        })
        .filter(({ count }) => count > 0)
        .sort((a, b) => b.atMs - a.atMs),
      ({ group }) => group,
    );
    const atMs = Date.parse(summary.takenAt);
    const isUnusual = (amount: Amount) =>
      amount.count > 0 && !isRecurring(amount, atMs, groups?.get(amount.group) ?? []);
    const folders = countByFolder(summary).filter(isUnusual);
    const keys = sumField(folders, "count");
    const unusualTypes = countByRecordType(summary).filter(isUnusual);
    const kinds = [
      ...(keys > 0 ? [{ kind: "kv" as const, count: keys }] : []),
      ...unusualTypes.map(({ kind, count }) => ({ kind, count })),
    ];
    const folderNames = new Set(folders.map(({ name }) => name));
    const keyPaths = summary.removedFrom.filter(
      (keyPath) => keyPath.removed > 0 && folderNames.has(toTwoLevelFolder(keyPath.text)),
    );
    return { keyPaths, kinds, count: sumField(kinds, "count") };
  }
  return { findUnusualRemovals };
}

/**
 * Folders such as `builds/1041/` are removed only once, so other folders of the same first level count, too. Each of
 * them counts once, so that one busy folder doesn't make the loss of its neighbour recurring.
 * @param earlier of the same group, newest first
 */
function isRecurring({ name, group, count }: Amount, atMs: number, earlier: readonly TimedAmount[]): boolean {
  const times = new Set<number>();
  const neighbours = new Set<string>();
  for (const earlierAmount of earlier) {
    if (earlierAmount.atMs < atMs - recurringWindowMs) break;
    if (earlierAmount.atMs >= atMs || earlierAmount.count * 2 < count || neighbours.has(earlierAmount.name))
      continue;
    if (earlierAmount.name !== name && earlierAmount.name !== group) neighbours.add(earlierAmount.name);
    if (times.add(earlierAmount.atMs).size >= occurrencesMin) return true;
  }
  return false;
}
