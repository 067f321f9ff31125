// Says which deleted records are young or recurring, and what their deletion teaches.

import { memoize } from "#core/kernel/collections/once-per-key.ts";
import { dayMs } from "#core/kernel/time/durations.ts";
import { toTwoLevelFolder } from "./amounts.ts";
import { lostRecordsMin } from "./counts.ts";
import { createGroupFinder, findInnermostFolder, isFolder, type NamedLossRecord } from "./groups.ts";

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
export type AgedRecord = NamedLossRecord & {
  /** In raft indexes, at the last snapshot that had it. null: unknown, which counts as old. */
  age: number | null;
  /** This goes by the name, because a job that rewrites a folder gives its keys new indexes. */
  isYoung: boolean;
  wasRestored: boolean;
};
/** Both folders are empty for records other than keys. */
export type AddedRecord = NamedLossRecord & {
  /** The innermost folder above it that the snapshot before had. */
  existingFolder: string;
  /** The innermost of those folders that isn't young. */
  oldFolder: string;
};

/** A group is a folder of the first three levels, or a record type. */
export type NumbersByGroup = Record<string, number>;
/**
 * What one snapshot teaches. `ages` has the oldest record that each group lost, or `cleanupAges` if the group has no
 * turnover. `sizes` counts the lost records that weren't young. `gained` and `lost` count all.
 */
export const lessonParts = ["ages", "cleanupAges", "sizes", "gained", "lost"] as const;
export type Lesson = { [part in (typeof lessonParts)[number]]?: NumbersByGroup | undefined };

/** `levels` is missing up to 2.0, whose groups ended at the second level, and included all their subfolders. */
type PastLesson = Lesson & { atMs: number; levels?: number };

export type AgeFacts = {
  atMs: number;
  /** Of the snapshots of the past 30 days. */
  lessons: readonly PastLesson[];
  /** The records that are new since the snapshot before. */
  added: Batches<AddedRecord>;
  /** The `cleaned` counts that the last deletion check since that snapshot returned. */
  cleaned: NumbersByGroup;
  /** Whether a folder still has keys. */
  survives: (folder: string) => boolean;
  /** The folders of Vault's storages. */
  vaultPaths: readonly string[];
};

function getTaughtNumber(
  lesson: PastLesson,
  part: keyof Lesson,
  group: string,
  mark = "",
): number | undefined {
  return lesson[part]?.[
    (lesson.levels === undefined && isFolder(group) ? toTwoLevelFolder(group) : group) + mark
  ];
}

/**
 * A record is excused if it is young, or at most three times as old as what its group has lost three times. So previews
 * that live for five days excuse keys of up to 15 days, and not the application beside them. In a folder without such a
 * history, keys are excused if as many were added, as in a deploy from `shop/blue/` to `shop/green/`. New keys in a
 * subfolder that already existed belong to a neighbour, and replace nothing.
 *
 * Recurring deletions need turnover: a lesson only counts for a month if its group has gained half as many records as it has lost.
 * Three retired applications therefore don't excuse a fourth, however busy their neighbours are. They do for a day, so that
 * a cleanup raises few alerts.
 *
 * They also have a usual size. If obsolete flags are deleted two at a time, 40 keys of the same age aren't excused. The deletion check
 * sees all steps of a cleanup since the snapshot at once, so `cleaned` counts those that it has excused already.
 */
export async function judgeDeletionsByRecordAge(
  deleted: Batches<AgedRecord>,
  { atMs, lessons, added, cleaned, survives, vaultPaths }: AgeFacts,
) {
  const { toGroup, toReplacementFolder } = createGroupFinder(vaultPaths);
  const isRecent = (pastLesson: PastLesson) => atMs - pastLesson.atMs <= cleanupMs;
  const getUsualAge = memoize((group: string) => {
    const pastAges = lessons.map(
      (pastLesson) =>
        getTaughtNumber(pastLesson, "ages", group) ??
        (isRecent(pastLesson) ? getTaughtNumber(pastLesson, "cleanupAges", group) : undefined),
    );
    return sortLargestFirst(pastAges)[deletionsMin - 1] ?? null;
  });
  const listTaughtNumbers = (part: keyof Lesson, group: string, mark = ""): number[] =>
    sortLargestFirst(lessons.map((pastLesson) => getTaughtNumber(pastLesson, part, group, mark)));
  const keepsLosingRestored = memoize(
    (group: string) => listTaughtNumbers("ages", group, restoredMark).length >= deletionsMin,
  );
  const findSurvivingFolder = ({ kind, name }: NamedLossRecord): string =>
    kind === "kv" ? findInnermostFolder(name, survives) : "";
  const isInOwnFolder = ({ name }: NamedLossRecord, group: string) =>
    isFolder(group) && group.startsWith(toTwoLevelFolder(name));
  const isInexcusableAfterRestore = (record: AgedRecord, group: string): boolean =>
    record.wasRestored && !(isInOwnFolder(record, group) && keepsLosingRestored(group));

  const oldestAges = createTally();
  const sizes = createTally();
  const restored = createTally();
  const gained = createTally();
  const lost = createTally();
  /** By folder: the deleted keys that weren't young, less those that were added. */
  const unreplaced = createTally();
  for await (const batch of deleted)
    for (const record of batch) {
      const folder = findSurvivingFolder(record);
      const group = toGroup(record, folder);
      addToTally(lost, group);
      if (record.wasRestored && isInOwnFolder(record, group)) addToTally(restored, group);
      if (isInexcusableAfterRestore(record, group)) continue;
      if (record.age !== null) oldestAges.set(group, Math.max(oldestAges.get(group) ?? 0, record.age));
      if (record.isYoung) continue;
      addToTally(sizes, group);
      addToTally(unreplaced, toReplacementFolder(folder));
    }
  for await (const batch of added) {
    for (const record of batch) {
      const folder = toReplacementFolder(record.existingFolder);
      if (unreplaced.has(folder)) addToTally(unreplaced, folder, -1);
      // A preview can take days to fill, so a young folder's keys are also a gain for the old folder above it.
      for (const group of new Set([
        toGroup(record, record.existingFolder),
        toGroup(record, record.oldFolder),
      ]))
        addToTally(gained, group);
    }
    dropSmallGroups(gained);
  }

  const sumWithEarlierSnapshots = (part: "gained" | "lost", now: Tally, group: string) =>
    listTaughtNumbers(part, group).reduce((sum, count) => sum + count, now.get(group) ?? 0);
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
    const earlier = listTaughtNumbers("sizes", group);
    const size = (sizes.get(group) ?? 0) - (cleaned[group] ?? 0);
    return earlier.length >= deletionsMin && size > factor * (earlier[0] ?? 0);
  });
  const isRecurringCleanup = (group: string) =>
    lessons.filter((pastLesson) => isRecent(pastLesson) && getTaughtNumber(pastLesson, "sizes", group))
      .length >= deletionsMin && !isTooLarge(group);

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
      const folder = findSurvivingFolder(record);
      const group = toGroup(record, folder);
      if (isInexcusableAfterRestore(record, group)) return false;
      if (record.isYoung) return true;
      if (isTooLarge(group)) return false;
      const usualAge = getUsualAge(group);
      if (usualAge === null)
        return isFolder(group) && (unreplaced.get(toReplacementFolder(folder)) ?? 0) <= 0;
      return record.age !== null && record.age <= factor * usualAge;
    },
  };
}

type Tally = Map<string, number>;
const createTally = (): Tally => new Map();
const addToTally = (tally: Tally, group: string, count = 1) =>
  tally.set(group, (tally.get(group) ?? 0) + count);

/** Each of a million keys can have a folder of its own. */
function dropSmallGroups(tally: Tally): void {
  if (tally.size <= 100 * groupsMax) return;
  const largestGroups = pickLargestGroups(tally);
  for (const group of tally.keys()) if (!(group in largestGroups)) tally.delete(group);
}

const pickLargestGroups = (tally: Tally): NumbersByGroup =>
  Object.fromEntries([...tally].sort(([, a], [, b]) => b - a).slice(0, groupsMax));

const sortLargestFirst = (values: readonly (number | undefined)[]): number[] =>
  values.filter((value) => value !== undefined).sort((a, b) => b - a);
