import { hasUsualCount, isLargeFall, lostRecordsMin, type TimedCounts } from "#core/inspect/changes/index.ts";
import { sumField } from "#core/kernel/collections/sum.ts";
import { dayMs } from "#core/kernel/time/durations.ts";

/** A record type that is depleted in the latest snapshot. `forMs`: since the first depleted snapshot. */
export type DepletedCount = { name: string; usual: number; left: number; forMs: number };

type Point = { atMs: number; count: number };
/** Consecutive snapshots with more than twice the latest count, newest first, and their neighbours. */
type Peak = { points: Point[]; after: Point; before: Point | undefined };

/** Nodes and service instances are left out: fleets scale down, and agents register theirs again. */
const judgedTypes = ["keys", "acl", "config"];
/** Records that came and went within this time, such as leases, don't count as missing. */
export const burstMs = dayMs;
/** A count that has risen and fallen back this often is normal for the datacenter. */
const rhythmPeaks = 3;

/**
 * Finds the record types that are depleted in the first snapshot.
 * @param history newest first
 * @param refills what Snapkeep has restored
 * @param sinceMs records that were already gone at this time no longer count as missing
 */
export function findDepletedCounts(
  history: readonly TimedCounts[],
  refills: readonly TimedCounts[],
  sinceMs: number,
): DepletedCount[] {
  return judgedTypes
    .map((name) => {
      if (history[0]?.counts[name] === undefined) return null;
      const lack = detectDepletedCount(toCountPoints(history, name), toCountPoints(refills, name), sinceMs);
      return lack === null ? null : { name, ...lack };
    })
    .filter((lack) => lack !== null);
}

const toCountPoints = (history: readonly TimedCounts[], name: string): Point[] =>
  history
    .map(({ atMs, counts: { [name]: count } }) => (count === undefined ? null : { atMs, count }))
    .filter((point) => point !== null);

function detectDepletedCount(
  points: readonly Point[],
  refills: readonly Point[],
  sinceMs: number,
): Omit<DepletedCount, "name"> | null {
  const latest = points[0];
  const oldest = points.at(-1);
  if (latest === undefined || oldest === undefined) return null;
  const latestCount = latest.count;
  const peaks = findPeaksAbove(latestCount, points).filter(({ after }) => after.atMs >= sinceMs);
  const recurringPeaks = peaks.filter(
    (peak) => didPeakRiseFromSimilarCount(latestCount, peak) && !isPeakExplainedByRestores(peak, refills),
  );
  if (recurringPeaks.length >= rhythmPeaks) return null;
  const lostPeak = peaks.find((peak) => !(recurringPeaks.includes(peak) && isShortLivedPeak(peak, oldest)));
  if (lostPeak === undefined) return null;
  const usual = countBeforeFall(lostPeak);
  const afterFull =
    points[points.findIndex(({ count }) => hasUsualCount(count, usual)) - 1] ?? lostPeak.after;
  return { usual, left: latestCount, forMs: latest.atMs - Math.max(lostPeak.after.atMs, afterFull.atMs) };
}

function findPeaksAbove(latestCount: number, points: readonly Point[]): Peak[] {
  const peaks: Peak[] = [];
  for (const [at, point] of points.entries()) {
    const after = points[at - 1];
    const before = points[at + 1];
    if (after === undefined || !isLargeFall(point.count, latestCount)) continue;
    const peak = peaks.at(-1);
    if (peak?.before === point) {
      peak.points.push(point);
      peak.before = before;
    } else peaks.push({ points: [point], after, before });
  }
  return peaks;
}

/**
 * Whether the count was as low before the peak as it is now. A nearly empty start doesn't count: every datacenter has
 * one.
 */
const didPeakRiseFromSimilarCount = (latestCount: number, { before }: Peak): boolean =>
  before !== undefined &&
  Math.min(latestCount, before.count) >= lostRecordsMin &&
  !isLargeFall(latestCount, before.count);

/**
 * Records that Snapkeep has restored were deleted by accident, however often that happens. A restore of a few other keys
 * during a burst doesn't count: it has to explain half of the rise.
 */
function isPeakExplainedByRestores({ points, before }: Peak, refills: readonly Point[]): boolean {
  const first = points.at(-1);
  if (first === undefined || before === undefined) return false;
  const between = refills.filter(({ atMs }) => before.atMs <= atMs && atMs <= first.atMs);
  return 2 * sumField(between, "count") >= first.count - before.count;
}

/**
 * Whether the peak lasted at most a day. On a datacenter's first day, it could also be its real data, so it isn't a
 * burst.
 */
const isShortLivedPeak = ({ points, after }: Peak, oldest: Point): boolean =>
  points.every(({ atMs }) => after.atMs - atMs <= burstMs) && after.atMs - oldest.atMs > burstMs;

/** A deletion can span several snapshots, so this goes back for up to a day, as long as the count was falling. */
function countBeforeFall({ points }: Peak): number {
  const fromMs = (points[0]?.atMs ?? 0) - dayMs;
  let highestCount = 0;
  for (const { atMs, count } of points) {
    if (count <= highestCount || atMs < fromMs) break;
    highestCount = count;
  }
  return highestCount;
}
