import { lossKinds } from "../names.ts";
import { createUnusualChangeFinder, recurringWindowMs } from "../rule/amounts.ts";
import { type CountedChange, type SummaryChanges, toOverwriteGroup } from "./counted-changes.ts";

export type ClassifiedChanges = { id: string; foreground: CountedChange[]; background: CountedChange[] };

/** More than the deploys of a week, if each has a snapshot before or after it. */
const occurrencesMin = 12;
/** Bounds the work for a datacenter with a snapshot every minute. */
export const earlierSummariesMax = 1_000;

/** How many keys a summary has overwritten, by folder or record type. */
type Overwrites = Map<string, number>;

function countOverwrites({ changes }: SummaryChanges): Overwrites {
  const overwrites: Overwrites = new Map();
  for (const counted of changes) {
    if (counted.change !== "changed") continue;
    const group = toOverwriteGroup(counted);
    overwrites.set(group, (overwrites.get(group) ?? 0) + counted.count);
  }
  return overwrites;
}

/** The overwrites of the week before a time, which may only move forward. @param history oldest first */
function createOverwriteWindow(history: readonly SummaryChanges[]) {
  const entries = history.map((summary) => ({
    atMs: Date.parse(summary.takenAt),
    overwrites: countOverwrites(summary),
  }));
  /** For each folder, how many summaries of the week have overwritten a certain number of its keys. */
  const timesByGroup = new Map<string, Map<number, number>>();
  let start = 0;
  let end = 0;

  function count(position: number, step: 1 | -1): void {
    entries[position]?.overwrites.forEach((keys, group) => {
      const times = timesByGroup.get(group) ?? new Map<number, number>();
      if (times.size === 0) timesByGroup.set(group, times);
      times.set(keys, (times.get(keys) ?? 0) + step);
    });
  }
  const isBefore = (position: number, atMs: number) => (entries[position]?.atMs ?? Infinity) < atMs;

  return {
    moveTo(atMs: number): void {
      while (isBefore(end, atMs)) count(end++, 1);
      while (isBefore(start, atMs - recurringWindowMs) || end - start > earlierSummariesMax)
        count(start++, -1);
    },
    isBackground(group: string, keys: number): boolean {
      let occurrences = 0;
      timesByGroup.get(group)?.forEach((times, earlierKeys) => {
        if (earlierKeys * 2 >= keys) occurrences += times;
      });
      return occurrences >= occurrencesMin && occurrences * 2 > end - start;
    },
  };
}

/** Additions and deletions are background if they are recurring, as in the search for losses. */
function createUnusualTest(history: readonly SummaryChanges[], change: "added" | "removed") {
  const findUnusual = createUnusualChangeFinder(history, change, ({ changes }) =>
    changes
      .filter((counted) => counted.change === change && counted.name !== "")
      .map((counted) => ({ text: counted.name, added: counted.count, removed: counted.count, counted })),
  );
  return (summary: SummaryChanges) => {
    const { keyPaths, kinds } = findUnusual(summary);
    const unusualKeys = new Set(keyPaths.map(({ counted }) => counted));
    return (counted: CountedChange): boolean =>
      counted.kind === "kv" ? unusualKeys.has(counted) : kinds.some(({ kind }) => kind === counted.kind);
  };
}

const sortOldestFirst = (summaries: readonly SummaryChanges[]) =>
  summaries.toSorted((a, b) => Date.parse(a.takenAt) - Date.parse(b.takenAt));

/**
 * Tells background writes, such as heartbeats, from all other changes. The overwrites of a folder or record type are
 * background if most of the week's earlier summaries, and at least twelve, overwrote at least half as many there. So a
 * daily deploy never is. Keys without a known folder never are either, and what Consul writes as it works always is.
 * @param history the summaries to compare with, in any order. It can include the judged ones and later ones.
 */
export function classifyChanges(
  summaries: readonly SummaryChanges[],
  history: readonly SummaryChanges[],
): ClassifiedChanges[] {
  const week = createOverwriteWindow(sortOldestFirst(history));
  const testAdditions = createUnusualTest(history, "added");
  const testRemovals = createUnusualTest(history, "removed");
  return sortOldestFirst(summaries).map((summary) => {
    week.moveTo(Date.parse(summary.takenAt));
    const overwrites = countOverwrites(summary);
    const isUnusual = { added: testAdditions(summary), removed: testRemovals(summary) };
    function isBackground(counted: CountedChange): boolean {
      if (counted.scope === "unnamed") return false;
      if (counted.scope === "kind" && !lossKinds.some((kind) => kind === counted.kind)) return true;
      if (counted.change !== "changed") return !isUnusual[counted.change](counted);
      const group = toOverwriteGroup(counted);
      return week.isBackground(group, overwrites.get(group) ?? 0);
    }
    const classified: ClassifiedChanges = { id: summary.id, foreground: [], background: [] };
    for (const counted of summary.changes)
      classified[isBackground(counted) ? "background" : "foreground"].push(counted);
    return classified;
  });
}
