import type { RecordCounts } from "#core/engine/archive/changes/index.ts";
import { fewerLeast, isLargeFall } from "#core/inspect/changes/index.ts";
import { dayMs } from "#core/kernel/durations.ts";

export type Counted = { atMs: number; counts: RecordCounts };

/** A large part of a record type that the latest snapshot lacks. `forMs`: since the first snapshot without it. */
export type Lack = { name: string; usual: number; left: number; forMs: number };

type Point = { atMs: number; count: number };
/** Consecutive snapshots with more than twice the latest count, newest first, and their neighbours. */
type Peak = { points: Point[]; after: Point; before: Point | undefined };

/** Nodes and service instances are left out: fleets scale down, and agents register theirs again. */
const judgedTypes = ["keys", "acl", "config"];
/** Records that came and went within this time, such as leases, aren't missed. */
export const burstMs = dayMs;
/** A count that has risen and fallen back this often is part of the datacenter's rhythm. */
const rhythmPeaks = 3;

export const isNearlyAll = (count: number, usual: number): boolean => count >= usual * 0.9;

/**
 * Finds the record types of which the first snapshot lacks a large part.
 * @param history newest first
 * @param sinceMs records that were already gone at this time aren't missed any more
 */
export function findLacks(history: readonly Counted[], sinceMs: number): Lack[] {
  return judgedTypes.flatMap((name) => {
    if (history[0]?.counts[name] === undefined) return [];
    const points = history.flatMap(({ atMs, counts: { [name]: count } }) =>
      count === undefined ? [] : [{ atMs, count }],
    );
    const lack = lackIn(points, sinceMs);
    return lack === null ? [] : [{ name, ...lack }];
  });
}

function lackIn(points: readonly Point[], sinceMs: number): Omit<Lack, "name"> | null {
  const [latest, oldest] = [points[0], points.at(-1)];
  if (latest === undefined || oldest === undefined) return null;
  const left = latest.count;
  const peaks = peaksAbove(left, points).filter(({ after }) => after.atMs >= sinceMs);
  const returned = peaks.filter((peak) => hasRisenFrom(left, peak));
  if (returned.length >= rhythmPeaks) return null;
  const lost = peaks.find((peak) => !(returned.includes(peak) && isBurst(peak, oldest)));
  if (lost === undefined) return null;
  const usual = countBeforeFall(lost);
  const afterFull = points[points.findIndex(({ count }) => isNearlyAll(count, usual)) - 1] ?? lost.after;
  return { usual, left, forMs: latest.atMs - Math.max(lost.after.atMs, afterFull.atMs) };
}

function peaksAbove(left: number, points: readonly Point[]): Peak[] {
  const peaks: Peak[] = [];
  for (const [at, point] of points.entries()) {
    const [after, before] = [points[at - 1], points[at + 1]];
    if (after === undefined || !isLargeFall(point.count, left)) continue;
    const peak = peaks.at(-1);
    if (peak?.before === point) {
      peak.points.push(point);
      peak.before = before;
    } else peaks.push({ points: [point], after, before });
  }
  return peaks;
}

/** Every datacenter has once been empty, so that excuses nothing. */
const hasRisenFrom = (left: number, { before }: Peak): boolean =>
  before !== undefined && Math.min(left, before.count) >= fewerLeast && !isLargeFall(left, before.count);

/** On the first day, a burst can't be told from the datacenter's first data. */
const isBurst = ({ points, after }: Peak, oldest: Point): boolean =>
  points.every(({ atMs }) => after.atMs - atMs <= burstMs) && after.atMs - oldest.atMs > burstMs;

/** A deletion can span several snapshots, so this goes back for up to a day, as long as the count was falling. */
function countBeforeFall({ points }: Peak): number {
  const fromMs = (points[0]?.atMs ?? 0) - dayMs;
  let most = 0;
  for (const { atMs, count } of points) {
    if (count <= most || atMs < fromMs) break;
    most = count;
  }
  return most;
}
