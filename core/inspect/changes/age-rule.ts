// Decides which deletions reach a channel. It reads nothing itself, so the bench runs it over made-up months.
import { dayMs } from "#core/kernel/durations.ts";
import type { LossKind } from "./names.ts";
import { remembered } from "./remembered.ts";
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
/**
 * Marks a surviving folder that has lost restored keys. After three such alerts without another restore, their age counts
 * again. Otherwise Vault's leases would raise an alert every hour after a wipe was restored.
 */
const restoredMark = " restored";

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
  const usualAgeOf = remembered((group: string) => usualAgeIn(history, group));
  const groupOf = (record: Deleted): string =>
    groupsOf(record).find((group) => !isFolder(group) || survives(group)) ?? "";
  const isProtected = (record: Deleted, group: string): boolean =>
    record.wasRestored && !(isOwnFolder(record, group) && usualAgeOf(group + restoredMark) !== null);

  const groups = new Map<string, Tally>();
  for await (const batch of deleted)
    for (const record of batch) {
      const group = groupOf(record);
      const tally = groups.get(group) ?? { oldest: 0, oldCount: 0, restoredCount: 0 };
      groups.set(group, tally);
      if (record.wasRestored && isOwnFolder(record, group)) tally.restoredCount += 1;
      if (isProtected(record, group)) continue;
      tally.oldest = Math.max(tally.oldest, record.age ?? 0);
      if (!record.isYoung) tally.oldCount += 1;
    }

  const replaced = new Set<string>();
  for (const [group, { oldCount }] of groups) {
    if (oldCount === 0 || !isFolder(group) || usualAgeOf(group) !== null) continue;
    if ((await addedTo(group)) >= oldCount) replaced.add(group);
  }

  return {
    ages: toAges(groups),
    isExcused(record) {
      const group = groupOf(record);
      if (isProtected(record, group)) return false;
      if (record.isYoung) return true;
      const usualAge = usualAgeOf(group);
      if (usualAge === null) return replaced.has(group);
      return record.age !== null && record.age <= ageFactor * usualAge;
    },
  };
}

type Tally = { oldest: number; oldCount: number; restoredCount: number };

function toAges(groups: ReadonlyMap<string, Tally>): Ages {
  const ages: Record<string, number> = {};
  const largest = [...groups].sort(([, a], [, b]) => b.oldCount - a.oldCount).slice(0, groupsMax);
  for (const [group, { oldest, restoredCount }] of largest) {
    if (oldest > 0) ages[group] = oldest;
    if (restoredCount >= fewerLeast) ages[group + restoredMark] = 0;
  }
  return ages;
}

/** Forgets what a snapshot has taught about some groups. */
export const withoutGroups = (ages: Ages, isDropped: (group: string) => boolean): Ages =>
  Object.fromEntries(
    Object.entries(ages).filter(
      ([name]) => !isDropped(name.endsWith(restoredMark) ? name.slice(0, -restoredMark.length) : name),
    ),
  );

const isOwnFolder = ({ name }: Deleted, group: string): boolean =>
  isFolder(group) && group === folderOf(name);

/** The folder of all keys doesn't count: it always survives, and new keys anywhere would excuse any deletion. */
const isFolder = (group: string): boolean => group.endsWith("/");

/** The highest age that a group has lost in three snapshots, or null. */
function usualAgeIn(history: readonly Ages[], group: string): number | null {
  const ages = history.map((one) => one[group]).filter((age) => age !== undefined);
  return ages.sort((a, b) => b - a)[snapshotsLeast - 1] ?? null;
}
