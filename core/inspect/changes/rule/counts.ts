import type { LastingRecordCounts } from "#core/engine/archive/changes/index.ts";
import { dayMs, hourMs } from "#core/kernel/time/durations.ts";

/** Missing records: the usual number, and how many are left. Both include the records `ofPeers`, like all counts. */
export type LostCount = { name: string; usual: number; left: number; ofPeers?: number };

/** Smaller losses raise no alert, whatever their share. */
export const lostRecordsMin = 10;
/** A snapshot with this share of the usual number counts as full. */
const fullShare = 0.9;

/** The lowest count of each type. If it was that low in normal operation, it raises no alert. */
function findLowestCounts(history: readonly TimedCounts[]): LastingRecordCounts {
  const lowest: Record<string, number> = {};
  for (const { counts } of history)
    for (const name in counts)
      lowest[name] = Math.min(counts[name] ?? 0, lowest[name] ?? Number.POSITIVE_INFINITY);
  return lowest;
}

/** The counts that a new snapshot is compared with. A type that one of them lacks isn't judged by it. */
type ReferenceCounts = {
  /** The lowest counts of the month. */
  usual: LastingRecordCounts;
  /** The lowest counts of the last hours. */
  recent?: LastingRecordCounts;
  /** The counts of the previous snapshot. */
  last?: LastingRecordCounts;
};

/** The percentage of the recent count up to which a type counts as wiped out. */
const wipedPercent = 10;
/** Fleets scale down by nine tenths every night, so only the month's counts say what is usual for them. */
export const scalingCountNames: readonly string[] = ["nodes", "services"];

/**
 * Finds the types that lack at least ten records, and that have a tenth of the recent number at most, less than the
 * given share of the usual number, or none at all. The usual number isn't enough: one small early snapshot keeps it low
 * for a month.
 * @param percent the share that must be left; 0 disables the check
 */
export function findLargeCountFalls(
  now: LastingRecordCounts,
  { usual, recent, last }: ReferenceCounts,
  percent: number,
): LostCount[] {
  if (percent === 0) return [];
  return Object.entries(now)
    .map(([name, left]) => {
      const isWiped = (formerCount: number) =>
        !scalingCountNames.includes(name) && left * 100 <= formerCount * Math.min(percent, wipedPercent);
      const getFormerCountIfLost = (
        formerCount: number | undefined,
        isLost: (formerCount: number) => boolean,
      ): number =>
        formerCount !== undefined && formerCount - left >= lostRecordsMin && isLost(formerCount)
          ? formerCount
          : 0;
      // The larger number leads to the snapshot with more records, such as the one before a deletion in steps.
      const formerCount =
        Math.max(
          getFormerCountIfLost(recent?.[name], isWiped),
          getFormerCountIfLost(usual[name], (formerCount) => left * 100 < formerCount * percent),
        ) || getFormerCountIfLost(last?.[name], () => left === 0 && name in usual);
      return formerCount === 0 ? null : { name, usual: formerCount, left };
    })
    .filter((count) => count !== null);
}

export const hasUsualCount = (left: number, usual: number): boolean => left >= usual * fullShare;

/** One of three nodes is often down, so a few missing records don't always make a snapshot incomplete. */
export const lacksFewAtMost = (count: number, usual: number): boolean =>
  hasUsualCount(count, usual) || usual - count < lostRecordsMin;

/**
 * The latest snapshot with enough records of each type, by default nine tenths of the usual number. A type that a snapshot
 * hasn't counted, such as a folder that wasn't watched yet, isn't judged.
 */
export function findLastCompleteSnapshot<Snapshot extends TimedCounts>(
  newestFirst: readonly Snapshot[],
  usualCounts: LastingRecordCounts,
  isEnough: (count: number, usual: number) => boolean = hasUsualCount,
): Snapshot | undefined {
  const entries = Object.entries(usualCounts);
  return newestFirst.find(({ counts }) =>
    entries.every(([name, usual]) => counts[name] === undefined || isEnough(counts[name], usual)),
  );
}

/** Today's counts aren't usual yet, so that a deletion in steps is compared with the state before all of them. */
const todayMs = dayMs;
/** In the first two days of a datacenter, all its snapshots count, and it is unknown how far its fleet scales. */
const newMs = 2 * dayMs;
/** Records that existed for a shorter time, such as a burst of leases, can go without an alert. */
const recentMs = 3 * hourMs;
const usualDays = 31;

/** The period whose snapshots have the usual counts at a time, including both ends. */
export const getUsualPeriod = (now: Date): { since: Date; until: Date } => ({
  since: new Date(now.getTime() - usualDays * dayMs),
  until: new Date(now.getTime() - todayMs),
});

/** Whether one snapshot of that period proves that counts are full, because the usual ones are at most its own. */
export const hasUsualCountsOfSample = (counts: LastingRecordCounts, sample: LastingRecordCounts): boolean =>
  Object.entries(counts).every(([name, count]) =>
    hasUsualCount(count, sample[name] ?? Number.POSITIVE_INFINITY),
  );

/** A snapshot by Snapkeep, with its counts. */
export type TimedCounts = { atMs: number; counts: LastingRecordCounts };

/**
 * Why a datacenter is meant to have fewer records than its snapshots of a period: a known loss has removed them, or
 * Snapkeep has, in a restore or an undo. If an undo removes 70 of 100 keys, earlier snapshots count as having 30.
 */
export type LowerCountExplanation = {
  fromMs?: number;
  untilMs: number;
  /** How many were meant to be left. */
  left?: LastingRecordCounts;
  /** How many were removed. */
  removed?: LastingRecordCounts;
  /** How many that has left at least. */
  least?: LastingRecordCounts;
};

/** The counts of a snapshot without the records that were removed for a known reason since then. */
export function lowerCountsByExplanations(
  { atMs, counts }: TimedCounts,
  explanations: readonly LowerCountExplanation[],
): TimedCounts {
  const loweredCounts = { ...counts };
  const laterExplanations = explanations.filter(
    ({ fromMs = 0, untilMs }) => fromMs <= atMs && atMs <= untilMs,
  );
  for (const { left, removed, least } of laterExplanations.sort((a, b) => a.untilMs - b.untilMs))
    for (const [name, count] of Object.entries(loweredCounts)) {
      const remainingCount = count - (removed?.[name.startsWith("folder:") ? "keys" : name] ?? 0);
      loweredCounts[name] = Math.min(
        count,
        left?.[name] ?? count,
        Math.max(remainingCount, least?.[name] ?? 0),
      );
    }
  return { atMs, counts: loweredCounts };
}

/**
 * Finds what a snapshot is compared with.
 * @param history earlier snapshots, newest first, without those that lack records which came back
 */
export function findReferenceCounts(
  nowMs: number,
  history: readonly TimedCounts[],
  explanations: readonly LowerCountExplanation[],
): ReferenceCounts {
  const [last] = history;
  if (last === undefined) return { usual: {} };
  const lowerByExplanations = (counted: TimedCounts) =>
    lowerCountsByExplanations(counted, explanations).counts;
  return {
    usual: lowerByExplanations(findUsualCounts(nowMs, history)),
    recent: lowerByExplanations(findLowestRecentCounts(nowMs, history)),
    last: lowerByExplanations(last),
  };
}

/** The lowest counts of the past 30 days, without today. Older snapshots only count if there is no newer one. */
function findUsualCounts(nowMs: number, history: readonly TimedCounts[]): TimedCounts {
  const { since, until } = getUsualPeriod(new Date(nowMs));
  const before = history.filter(({ atMs }) => atMs <= until.getTime());
  const [newest] = before;
  if (newest === undefined || (history.at(-1)?.atMs ?? nowMs) > nowMs - newMs) {
    const lowest = Object.entries(findLowestCounts(history)).filter(
      ([name]) => !scalingCountNames.includes(name),
    );
    return { atMs: history[0]?.atMs ?? nowMs, counts: Object.fromEntries(lowest) };
  }
  const month = before.filter(({ atMs }) => atMs >= since.getTime());
  return { atMs: newest.atMs, counts: findLowestCounts([newest, ...month]) };
}

/** The lowest counts since the newest snapshot that is at least three hours old. Without one, the last counts. */
function findLowestRecentCounts(nowMs: number, history: readonly TimedCounts[]): TimedCounts {
  const first = history.findIndex(({ atMs }) => atMs <= nowMs - recentMs);
  const since = history.slice(0, Math.max(0, first) + 1);
  return { atMs: since.at(-1)?.atMs ?? nowMs, counts: findLowestCounts(since) };
}

/** Whether at least ten records are gone, and less than a share of them is left. */
export const isLargeFall = (formerCount: number, left: number, percent = 50): boolean =>
  formerCount - left >= lostRecordsMin && left * 100 < formerCount * percent;

/** The same for the records that a datacenter owns. */
export const isLargeFallWithoutPeers = ({ usual, left, ofPeers = 0 }: LostCount, percent: number): boolean =>
  isLargeFall(usual - ofPeers, left - ofPeers, percent);
