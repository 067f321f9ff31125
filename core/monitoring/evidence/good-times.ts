import { dayMs, minuteMs } from "#core/kernel/durations.ts";

/** What a report needs of the good snapshots of a datacenter. It grows with the days, not with the snapshots. */
export type GoodTimes = {
  count: number;
  firstMs: number;
  lastMs: number;
  /** The longest time between two of them. */
  gapMs: number;
  /** The UTC days that have one, counted from 1970, in order. */
  days: number[];
};

export const noGoodTimes = (): GoodTimes => ({
  count: 0,
  firstMs: Number.POSITIVE_INFINITY,
  lastMs: Number.NEGATIVE_INFINITY,
  gapMs: 0,
  days: [],
});

const dayOf = (ms: number): number => Math.floor(ms / dayMs);
const dayText = (day: number): string => new Date(day * dayMs).toISOString().slice(0, 10);

/** Add the oldest first. A time that is out of order, as after a clock was set back, is only counted. */
export function addGoodTime(times: GoodTimes, ms: number): void {
  times.count += 1;
  if (ms < times.lastMs) return;
  if (times.count === 1) times.firstMs = ms;
  else times.gapMs = Math.max(times.gapMs, ms - times.lastMs);
  times.lastMs = ms;
  if (times.days.at(-1) !== dayOf(ms)) times.days.push(dayOf(ms));
}

/** The longest time without a good snapshot between `start` and `end`. */
export function longestGapMinutes(
  { count, firstMs, lastMs, gapMs }: GoodTimes,
  start: Date,
  end: Date,
): number {
  const [startMs, endMs] = [start.getTime(), end.getTime()];
  const ms = count === 0 ? endMs - startMs : Math.max(firstMs - startMs, gapMs, endMs - lastMs);
  return Math.round(Math.max(0, ms) / minuteMs);
}

/** The UTC days from that of `from` until `end` without a good snapshot, as ranges. Both days are included. */
export function daysWithout({ days }: GoodTimes, from: Date, end: Date): { from: string; to: string }[] {
  const [first, last] = [dayOf(from.getTime()), dayOf(end.getTime() - 1)];
  const covered = [first - 1, ...days.filter((day) => day >= first && day <= last), last + 1];
  return covered.flatMap((day, at) => {
    const next = covered[at + 1] ?? day;
    return next > day + 1 ? [{ from: dayText(day + 1), to: dayText(next - 1) }] : [];
  });
}
