// Says which deleted records are young or recurring, and what their deletion teaches.

import { memoize } from "#core/kernel/collections/once-per-key.ts";
import { getTopFolder } from "#core/kernel/consul/key-folders.ts";
import { dayMs } from "#core/kernel/time/durations.ts";
import type { LossKind } from "../names.ts";
import { toTwoLevelFolder } from "./amounts.ts";
import { lostRecordsMin } from "./counts.ts";

/** A record is young unless its name existed this long ago. */
export const youngRecordMs = 7 * dayMs;
/** How long a deletion's lesson counts, and how long a restored record is protected. */
export const lessonKeptMs = 30 * dayMs;
const cleanupMs = dayMs;
const deletionsMin = 3;
/** How much older, and how much larger, than the earlier ones a recurring deletion can be. */
const factor = 3;
/** Bounds what is stored for one snapshot. */
const groupsMax = 100;
/**
 * Marks a surviving folder that has lost restored keys. After three such alerts without another restore, their age counts
 * again. Otherwise Vault's leases would raise an alert every hour after a wipe was restored.
 */
export const restoredMark = " restored";

/** There can be millions of keys. */
export type Batches<Item> = AsyncIterable<readonly Item[]> | Iterable<readonly Item[]>;
/** The name of a key has one character for each byte, so that names which aren't UTF-8 stay apart. */
export type NamedLossRecord = { kind: LossKind; name: string };
export type AgedRecord = NamedLossRecord & {
  /** In raft indexes, at the last snapshot that had it. null: unknown, which counts as old. */
  age: number | null;
  /** This goes by the name, because a job that rewrites a folder gives its keys new indexes. */
  isYoung: boolean;
  wasRestored: boolean;
};

/** A group is a folder of the first two levels, or a record type. */
export type NumbersByGroup = Record<string, number>;
/**
 * What one snapshot teaches. `ages` has the oldest record that each group lost, or `cleanupAges` if the group has no
 * turnover. `sizes` counts the lost records that weren't young. `gained` and `lost` count all, also in subfolders.
 */
export const lessonParts = ["ages", "cleanupAges", "sizes", "gained", "lost"] as const;
export type Lesson = { [part in (typeof lessonParts)[number]]?: NumbersByGroup | undefined };

export type AgeFacts = {
  atMs: number;
  /** Of the snapshots of the past 30 days. */
  lessons: readonly (Lesson & { atMs: number })[];
  /** The records that are new since the snapshot before. */
  added: Batches<NamedLossRecord>;
  /** The `cleaned` counts that the last deletion check since that snapshot returned. */
  cleaned: NumbersByGroup;
  /** Whether a folder still has keys. */
  survives: (folder: string) => boolean;
};

/** The groups that a record can count in, nearest first. The empty name is the folder of all keys. */
export const listFolderOrKindGroups = ({ kind, name }: NamedLossRecord): string[] =>
  kind === "kv" ? [...new Set([toTwoLevelFolder(name), getTopFolder(name), ""])] : [kind];

/** The folder of all keys doesn't count: it always survives, and new keys anywhere would excuse any deletion. */
const isFolder = (group: string): boolean => group.endsWith("/");

/**
 * A record is excused if it is young, or at most three times as old as what its group has lost three times. So previews
 * that live for five days excuse keys of up to 15 days, and not the application beside them. In a folder without such a
 * history, keys are excused if as many were added, as in a deploy from `shop/blue/` to `shop/green/`.
 *
 * Recurring deletions need turnover: a lesson only counts for a month if its group has gained half as many records as it has lost.
 * Three retired applications therefore don't excuse a fourth. They do for a day, so that a cleanup raises few alerts.
 *
 * They also have a usual size. If obsolete flags are deleted two at a time, 40 keys of the same age aren't excused. The deletion check
 * sees all steps of a cleanup since the snapshot at once, so `cleaned` counts those that it has excused already.
 */
export async function judgeDeletionsByRecordAge(
  deleted: Batches<AgedRecord>,
  { atMs, lessons, added, cleaned, survives }: AgeFacts,
) {
  const isRecent = (pastLesson: { atMs: number }) => atMs - pastLesson.atMs <= cleanupMs;
  const getUsualAge = memoize((group: string) => {
    const pastAges = lessons.map(
      (pastLesson) =>
        pastLesson.ages?.[group] ?? (isRecent(pastLesson) ? pastLesson.cleanupAges?.[group] : undefined),
    );
    return sortLargestFirst(pastAges)[deletionsMin - 1] ?? null;
  });
  const findSurvivingGroup = (record: NamedLossRecord): string =>
    listFolderOrKindGroups(record).find((group) => !isFolder(group) || survives(group)) ?? "";
  const isInOwnFolder = ({ name }: NamedLossRecord, group: string) =>
    isFolder(group) && group === toTwoLevelFolder(name);
  const isInexcusableAfterRestore = (record: AgedRecord, group: string): boolean =>
    record.wasRestored && !(isInOwnFolder(record, group) && getUsualAge(group + restoredMark) !== null);

  const oldestAges = createTally();
  const sizes = createTally();
  const restored = createTally();
  const gained = createTally();
  const lost = createTally();
  for await (const batch of added) countInGroups(gained, batch);
  for await (const batch of deleted) {
    countInGroups(lost, batch);
    for (const record of batch) {
      const group = findSurvivingGroup(record);
      if (record.wasRestored && isInOwnFolder(record, group)) incrementTally(restored, group);
      if (isInexcusableAfterRestore(record, group)) continue;
      if (record.age !== null) oldestAges.set(group, Math.max(oldestAges.get(group) ?? 0, record.age));
      if (!record.isYoung) incrementTally(sizes, group);
    }
  }

  const sumWithEarlierSnapshots = (part: "gained" | "lost", now: Tally, group: string) =>
    lessons.reduce((sum, pastLesson) => sum + (pastLesson[part]?.[group] ?? 0), now.get(group) ?? 0);
  const ages: NumbersByGroup = {};
  const cleanupAges: NumbersByGroup = {};
  const bySize = [...oldestAges].sort(([a], [b]) => (sizes.get(b) ?? 0) - (sizes.get(a) ?? 0));
  for (const [group, age] of bySize.slice(0, groupsMax)) {
    const hasTurnover =
      2 * sumWithEarlierSnapshots("gained", gained, group) >= sumWithEarlierSnapshots("lost", lost, group);
    (hasTurnover ? ages : cleanupAges)[group] = age;
  }
  for (const [group, count] of Object.entries(pickLargestGroups(restored)))
    if (count >= lostRecordsMin) ages[group + restoredMark] = 0;

  const isTooLarge = memoize((group: string) => {
    const earlier = sortLargestFirst(lessons.map((pastLesson) => pastLesson.sizes?.[group]));
    const size = (sizes.get(group) ?? 0) - (cleaned[group] ?? 0);
    return earlier.length >= deletionsMin && size > factor * (earlier[0] ?? 0);
  });
  const isRecurringCleanup = (group: string) =>
    lessons.filter((pastLesson) => isRecent(pastLesson) && pastLesson.sizes?.[group]).length >=
      deletionsMin && !isTooLarge(group);

  return {
    lesson: {
      ages,
      cleanupAges,
      sizes: pickLargestGroups(sizes),
      gained: pickLargestGroups(gained),
      lost: pickLargestGroups(lost),
    },
    cleaned: {
      ...cleaned,
      ...Object.fromEntries(
        Object.entries(pickLargestGroups(sizes)).filter(([group]) => isRecurringCleanup(group)),
      ),
    },
    isExpectedDeletion(record: AgedRecord): boolean {
      const group = findSurvivingGroup(record);
      if (isInexcusableAfterRestore(record, group)) return false;
      if (record.isYoung) return true;
      if (isTooLarge(group)) return false;
      const usualAge = getUsualAge(group);
      if (usualAge === null) return isFolder(group) && (gained.get(group) ?? 0) >= (sizes.get(group) ?? 0);
      return record.age !== null && record.age <= factor * usualAge;
    },
  };
}

type Tally = Map<string, number>;
const createTally = (): Tally => new Map();
const incrementTally = (tally: Tally, group: string) => tally.set(group, (tally.get(group) ?? 0) + 1);

function countInGroups(tally: Tally, records: readonly NamedLossRecord[]): void {
  for (const record of records)
    for (const group of listFolderOrKindGroups(record)) incrementTally(tally, group);
  // Each of a million keys can have a folder of its own.
  if (tally.size <= 100 * groupsMax) return;
  const largestGroups = pickLargestGroups(tally);
  for (const group of tally.keys()) if (!(group in largestGroups)) tally.delete(group);
}

const pickLargestGroups = (tally: Tally): NumbersByGroup =>
  Object.fromEntries([...tally].sort(([, a], [, b]) => b - a).slice(0, groupsMax));

const sortLargestFirst = (values: readonly (number | undefined)[]): number[] =>
  values.filter((value) => value !== undefined).sort((a, b) => b - a);
