import {
  type ChangeSummary,
  type ChangeType,
  createKeyChangeTally,
} from "#core/engine/archive/changes/index.ts";
import type { RecordKind } from "#core/engine/archive/contract.ts";
import {
  type ClassifiedChanges,
  classifySummary,
  createBackgroundJudge,
  type SummaryChanges,
} from "#core/inspect/changes/index.ts";

export type MadeUpChanges = {
  keys?: Iterable<readonly [name: string, change: ChangeType]>;
  /** The keys that a day-old snapshot already had. By default, the overwritten ones. */
  oldKeys?: readonly string[];
  /** The old keys that nobody had overwritten since that snapshot. By default, none. */
  stableKeys?: readonly string[];
  records?: readonly ({ kind: RecordKind } & Partial<Record<ChangeType, number>>)[];
};

/** `count` keys in a folder, or that folder's keys for `{n}` from 0 on. */
export const listKeys = (pattern: string, count: number, change: ChangeType = "changed") =>
  Array.from({ length: count }, (_, at): [string, ChangeType] => [
    pattern.includes("{n}") ? pattern.replace("{n}", String(at)) : `${pattern}k${at}`,
    change,
  ]);

const listFolders = (key: string): string[] =>
  [...key.matchAll(/\//g)].map(({ index }) => key.slice(0, index + 1));

/** The stored columns of a summary with these changes, counted as in a real comparison. */
export function buildSummaryColumns({
  keys: changedKeys = [],
  oldKeys,
  stableKeys = [],
  records = [],
}: MadeUpChanges) {
  const keys = [...changedKeys];
  const oldNames = new Set(
    oldKeys ?? keys.filter(([, change]) => change === "changed").map(([name]) => name),
  );
  const oldFolders = new Set([...oldNames].flatMap(listFolders));
  const tally = createKeyChangeTally({
    isOld: (key) => oldNames.has(key.toString()),
    isStable: (key) => stableKeys.includes(key.toString()),
    findHomeFolder(key) {
      const folders = listFolders(key.toString());
      return Buffer.from(folders.findLast((folder) => oldFolders.has(folder)) ?? folders[0] ?? "");
    },
  });
  const counts = { kind: "kv", added: 0, changed: 0, removed: 0 };
  const sorted = keys.map(([name, change]) => ({ key: Buffer.from(name), change }));
  for (const { key, change } of sorted.sort((a, b) => a.key.compare(b.key))) {
    tally.add(change, key, 0, key.length);
    counts[change] += 1;
  }
  return toSummaryColumns({ ...tally.summarize(), kinds: [counts, ...records] });
}

export const toSummaryColumns = (summary: Omit<ChangeSummary, "kinds"> & { kinds: readonly object[] }) => ({
  kindsJson: JSON.stringify(summary.kinds),
  mostlyInJson: JSON.stringify(summary.mostlyIn),
  removedFromJson: JSON.stringify(summary.removedFrom),
  writesJson: JSON.stringify({ groups: summary.groups }),
});

/**
 * Judges summaries without a database. The result is oldest first.
 * @param history the summaries to compare with, in any order. It can include the judged ones and later ones.
 */
export function classifyChanges(
  summaries: readonly SummaryChanges[],
  history: readonly SummaryChanges[],
): ClassifiedChanges[] {
  const judge = createBackgroundJudge();
  const judged = new Set(summaries);
  const examples = new Set(history);
  const classified: ClassifiedChanges[] = [];
  for (const summary of [...new Set([...summaries, ...history])].sort((a, b) =>
    a.takenAt.localeCompare(b.takenAt),
  )) {
    if (judged.has(summary))
      classified.push(classifySummary(summary, judge.listForegroundPositions(summary)));
    if (examples.has(summary)) judge.learn(summary);
  }
  return classified;
}
