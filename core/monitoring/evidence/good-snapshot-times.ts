import { toUtcDayKey } from "#core/kernel/text/time-text.ts";
import { dayMs, minuteMs } from "#core/kernel/time/durations.ts";

/** The time with one RPO. `gapMs`: the highest age that the latest good snapshot reached in it. */
type Stretch = { fromMs: number; untilMs: number; gapMs: number };

/** What a report needs of the good snapshots of a datacenter. It grows with the days, not with the snapshots. */
export type GoodTimes = {
  count: number;
  firstMs: number;
  lastMs: number;
  /** They cover all time, oldest first. Their gaps are only those between two of the snapshots. */
  stretches: Stretch[];
  /** The UTC days that have one, counted from 1970, in order. */
  days: number[];
};

/** @param changesMs when the RPO changed, oldest first */
export const createEmptyGoodTimes = (changesMs: readonly number[] = []): GoodTimes => ({
  count: 0,
  firstMs: Number.POSITIVE_INFINITY,
  lastMs: Number.NEGATIVE_INFINITY,
  stretches: [Number.NEGATIVE_INFINITY, ...changesMs].map((fromMs, at) => ({
    fromMs,
    untilMs: changesMs[at] ?? Number.POSITIVE_INFINITY,
    gapMs: 0,
  })),
  days: [],
});

const toDayNumber = (ms: number): number => Math.floor(ms / dayMs);
const formatDayNumber = (day: number): string => toUtcDayKey(day * dayMs);

/** A gap that spans a change counts on both sides: up to the change, and in full after it. */
function updateLongestGaps(stretches: readonly Stretch[], startMs: number, endMs: number): void {
  for (const stretch of stretches)
    if (endMs > stretch.fromMs)
      stretch.gapMs = Math.max(stretch.gapMs, Math.min(endMs, stretch.untilMs) - startMs);
}

/** Add the oldest first. A time that is out of order, as after a clock was set back, is only counted. */
export function addGoodTime(times: GoodTimes, ms: number): void {
  times.count += 1;
  if (ms < times.lastMs) return;
  if (times.count === 1) times.firstMs = ms;
  else updateLongestGaps(times.stretches, times.lastMs, ms);
  times.lastMs = ms;
  if (times.days.at(-1) !== toDayNumber(ms)) times.days.push(toDayNumber(ms));
}

/** For each stretch, the longest time without a good snapshot between `start` and `end`. */
export function findLongestGapsMinutes(times: GoodTimes, start: Date, end: Date): number[] {
  const stretches = times.stretches.map((stretch) => ({ ...stretch }));
  updateLongestGaps(stretches, start.getTime(), times.count === 0 ? end.getTime() : times.firstMs);
  if (times.count > 0) updateLongestGaps(stretches, times.lastMs, end.getTime());
  return stretches.map(({ gapMs }) => Math.round(gapMs / minuteMs));
}

/** The UTC days from that of `from` until `end` without a good snapshot, as ranges. Both days are included. */
export function listDaysWithoutSnapshot(
  { days }: GoodTimes,
  from: Date,
  end: Date,
): { from: string; to: string }[] {
  const first = toDayNumber(from.getTime());
  const last = toDayNumber(end.getTime() - 1);
  const covered = [first - 1, ...days.filter((day) => day >= first && day <= last), last + 1];
  return covered
    .map((day, at) => {
      const next = covered[at + 1] ?? day;
      return next > day + 1 ? { from: formatDayNumber(day + 1), to: formatDayNumber(next - 1) } : null;
    })
    .filter((range) => range !== null);
}
