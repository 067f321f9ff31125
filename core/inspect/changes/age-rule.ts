// Decides which deletions reach a person. It reads nothing itself, so the bench runs it over made-up months.
import { dayMs } from "#core/kernel/durations.ts";
import type { LossKind } from "./names.ts";
import { folderOf } from "./routine.ts";
import { fewerLeast } from "./rule.ts";

/** A record is young unless its name existed this long ago. */
export const youngMs = 7 * dayMs;
/** How long a deletion teaches what is routine, and how long a restored record is protected. */
export const learnedMs = 30 * dayMs;
const snapshotsLeast = 3;
const ageFactor = 3;
/** Bounds what is stored for one snapshot. */
const groupsMax = 100;

export type Deleted = {
  kind: LossKind;
  name: string;
  /** In raft indexes, at the last snapshot that had it. null: unknown, which counts as old. */
  age: number | null;
  /** This goes by the name, because a job that rewrites a folder gives its keys new indexes. */
  isYoung: boolean;
  wasRestored: boolean;
};

/** The age of the oldest record that each group lost in one snapshot. A group is a folder or a record type. */
export type Ages = Readonly<Record<string, number>>;

type Surroundings = {
  /** Of the snapshots within `learnedMs`. */
  history: readonly Ages[];
  /** Whether a folder of the first two levels still has keys. */
  survives: (folder: string) => boolean;
  /** How many keys a folder has gained at the same time. */
  addedTo: (folder: string) => number | Promise<number>;
};

/** The groups that a record can count in, nearest first. The empty name is the folder of all keys. */
export const groupsOf = ({ kind, name }: Pick<Deleted, "kind" | "name">): string[] =>
  kind === "kv" ? [folderOf(name), name.slice(0, name.indexOf("/") + 1), ""] : [kind];

/** Whether channels are told about the records that have no excuse. */
export const isWorthSending = (keys: number, neededRecords: number): boolean =>
  keys >= fewerLeast || neededRecords > 0;

/**
 * Judges all that was deleted since a snapshot. A record is excused if it is young, or at most three times as old as
 * what its group often loses. In a folder without such a history, keys are excused if as many were added.
 * @param deleted in batches, because there can be millions
 * @returns `ages`: what this deletion adds to the history
 */
export async function judgeByAge(
  deleted: AsyncIterable<readonly Deleted[]> | Iterable<readonly Deleted[]>,
  { history, survives, addedTo }: Surroundings,
): Promise<{ isExcused: (record: Deleted) => boolean; ages: Ages }> {
  const groupOf = (record: Deleted): string =>
    groupsOf(record).find((group) => !isFolder(group) || survives(group)) ?? "";
  const groups = new Map<string, { oldest: number; oldCount: number }>();
  for await (const batch of deleted)
    for (const record of batch) {
      if (record.wasRestored) continue;
      const name = groupOf(record);
      const group = groups.get(name) ?? { oldest: 0, oldCount: 0 };
      group.oldest = Math.max(group.oldest, record.age ?? 0);
      if (!record.isYoung) group.oldCount += 1;
      groups.set(name, group);
    }

  const usualAges = usualAgesIn(history);
  const replaced = new Set<string>();
  for (const [name, { oldCount }] of groups) {
    if (oldCount === 0 || !isFolder(name) || usualAges.has(name)) continue;
    if ((await addedTo(name)) >= oldCount) replaced.add(name);
  }

  const taught = [...groups]
    .filter(([, { oldest }]) => oldest > 0)
    .sort(([, a], [, b]) => b.oldCount - a.oldCount)
    .slice(0, groupsMax);
  return {
    ages: Object.fromEntries(taught.map(([name, { oldest }]) => [name, oldest])),
    isExcused(record) {
      if (record.wasRestored) return false;
      if (record.isYoung) return true;
      const group = groupOf(record);
      const usualAge = usualAges.get(group);
      if (usualAge === undefined) return replaced.has(group);
      return record.age !== null && record.age <= ageFactor * usualAge;
    },
  };
}

/** The folder of all keys doesn't count: it always survives, and new keys anywhere would excuse any deletion. */
const isFolder = (group: string): boolean => group.endsWith("/");

/** For each group, the highest age that it has lost in three snapshots. */
function usualAgesIn(history: readonly Ages[]): Map<string, number> {
  const highest = new Map<string, number[]>();
  for (const ages of history)
    for (const [group, age] of Object.entries(ages))
      highest.set(group, [...(highest.get(group) ?? []), age].sort((a, b) => b - a).slice(0, snapshotsLeast));
  const often = [...highest].filter(([, ages]) => ages.length === snapshotsLeast);
  return new Map(often.map(([group, ages]) => [group, Math.min(...ages)]));
}
