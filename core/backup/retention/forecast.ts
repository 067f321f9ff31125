import { dayMs } from "#core/kernel/durations.ts";
import { type Candidate, planRetention, type Rules } from "./plan.ts";

/** When a snapshot loses its last reason to stay, in ms since 1970. */
export type Going = { id: string; at: number };
export type Forecast = { ids: readonly string[]; first: readonly Going[] };

type Dated = Candidate & { nowByItsClock: number };
type Coming = {
  now: number;
  /** The end of the forecast. */
  until: number;
  /** When snapshots will be taken until then, in order. */
  runs: readonly number[];
  /** How many need an exact time, because finding each takes several plans. */
  most: number;
  /** Those that go at this time or later need no exact time either. */
  before?: number;
};

/**
 * Predicts which snapshots of a datacenter will have no reason to stay if all coming runs succeed, and when
 * the first ones will be deleted.
 */
export function forecastDeletions(
  candidates: readonly Dated[],
  rules: Rules,
  { now, until, runs, most, before = Number.POSITIVE_INFINITY }: Coming,
): Forecast {
  const ageEnds = candidates.map(
    ({ takenAt, receivedAt, nowByItsClock }) =>
      now + Math.max(takenAt, receivedAt) + rules.leastDays * dayMs - nowByItsClock,
  );
  const moments = [now, ...runs, ...ageEnds].filter((time) => time >= now && time <= until);
  const times = [...new Set(moments)].sort((a, b) => a - b);

  const older = candidates.map((candidate) => ({ ...candidate }));
  const coming = runs.map(toCandidate);
  // While nothing is lost, the next run takes over as the latest snapshot without a loss.
  const whole = older.find(({ lacksNone }) => lacksNone);
  const isReplaced =
    whole !== undefined &&
    older.every(({ state, takenAt }) => state !== "verified" || takenAt <= whole.takenAt);
  const listIdsExpiredBy = (time: number): string[] => {
    if (isReplaced) whole.lacksNone = runs.every((run) => run > time);
    older.forEach((candidate, at) => {
      candidate.nowByItsClock = (candidates[at]?.nowByItsClock ?? now) + time - now;
    });
    const reasons = planRetention(
      [...older, ...coming.filter(({ takenAt }) => takenAt <= time)],
      rules,
      time,
    );
    return older.filter(({ id }) => reasons.get(id)?.length === 0).map(({ id }) => id);
  };

  const first: Going[] = [];
  /** A deleted snapshot never returns, so a period with the same result at both ends needs no search. */
  const search = (from: number, gone: readonly string[], to: number, goneThen: readonly string[]): void => {
    if (first.length >= most || goneThen.length === gone.length) return;
    if (to - from > 1) {
      const middle = Math.floor((from + to) / 2);
      const goneMeanwhile = listIdsExpiredBy(times[middle] ?? now);
      search(from, gone, middle, goneMeanwhile);
      search(middle, goneMeanwhile, to, goneThen);
      return;
    }
    const alreadyExpired = new Set(gone);
    first.push(
      ...goneThen.filter((id) => !alreadyExpired.has(id)).map((id) => ({ id, at: times[to] ?? now })),
    );
  };
  const last = times.length - 1;
  const goneAtLast = listIdsExpiredBy(times[last] ?? now);
  const end = times.findLastIndex((time) => time < before);
  if (end >= 0) search(-1, [], end, end === last ? goneAtLast : listIdsExpiredBy(times[end] ?? now));
  return { ids: goneAtLast, first: first.slice(0, most) };
}

const toCandidate = (takenAt: number): Candidate => ({
  id: `run ${takenAt}`,
  state: "verified",
  takenAt,
  receivedAt: takenAt,
  pinned: false,
  isProven: false,
  isFull: true,
});
