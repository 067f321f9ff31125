import { dayMs } from "#core/kernel/time/durations.ts";
import { sourceKeptMs } from "./names.ts";
import { planRetention, type RetentionCandidate, type RetentionRules } from "./plan.ts";

/** When a snapshot loses its last reason to stay, in ms since 1970. */
type PredictedDeletion = { id: string; at: number };
type DeletionForecast = { ids: readonly string[]; first: readonly PredictedDeletion[] };

type ClockedCandidate = RetentionCandidate & { nowByItsClock: number };
type ForecastOptions = {
  now: number;
  /** The end of the forecast. */
  until: number;
  /** When snapshots will be taken until then, in order. */
  runs: readonly number[];
  /** How many deletions need an exact time. Finding each takes several plans. */
  most: number;
  /** Deletions at this time or later need no exact time either. */
  before?: number;
};

/**
 * Predicts which snapshots of a datacenter will have no reason to stay if all coming runs succeed, and when
 * the first ones will be deleted.
 */
export function forecastDeletions(
  candidates: readonly ClockedCandidate[],
  rules: RetentionRules,
  { now, until, runs, most, before = Number.POSITIVE_INFINITY }: ForecastOptions,
): DeletionForecast {
  const ageEnds = candidates.map(
    ({ takenAt, receivedAt, nowByItsClock }) =>
      now + Math.max(takenAt, receivedAt) + rules.leastDays * dayMs - nowByItsClock,
  );
  const sourceEnds = candidates.map(({ restoredAt, nowByItsClock }) =>
    restoredAt == null ? now : now + restoredAt + sourceKeptMs - nowByItsClock,
  );
  const moments = [now, ...runs, ...ageEnds, ...sourceEnds].filter((time) => time >= now && time <= until);
  const times = [...new Set(moments)].sort((a, b) => a - b);

  const existingSnapshots = candidates.map((candidate) => ({ ...candidate }));
  // What Consul leaves out or can't load again is the same in the coming snapshots.
  const { completeness } = candidates
    .filter(({ state }) => state === "verified")
    .reduce<Partial<RetentionCandidate>>(
      (latest, other) => (other.takenAt > (latest.takenAt ?? 0) ? other : latest),
      {},
    );
  const futureSnapshots = runs.map((run) => ({ ...toCandidate(run), completeness }));
  // While nothing is lost, the next run takes over as the latest snapshot without a loss.
  const latestWithoutLoss = existingSnapshots.find(({ lacksNone }) => lacksNone);
  const isReplaced =
    latestWithoutLoss !== undefined &&
    existingSnapshots.every(
      ({ state, takenAt }) => state !== "verified" || takenAt <= latestWithoutLoss.takenAt,
    );
  const listIdsExpiredBy = (time: number): string[] => {
    if (isReplaced) latestWithoutLoss.lacksNone = runs.every((run) => run > time);
    existingSnapshots.forEach((candidate, at) => {
      candidate.nowByItsClock = (candidates[at]?.nowByItsClock ?? now) + time - now;
    });
    const reasons = planRetention(
      [...existingSnapshots, ...futureSnapshots.filter(({ takenAt }) => takenAt <= time)],
      rules,
      time,
    );
    return existingSnapshots.filter(({ id }) => reasons.get(id)?.length === 0).map(({ id }) => id);
  };

  const first: PredictedDeletion[] = [];
  /** A deleted snapshot never returns, so a period with the same result at both ends needs no search. */
  const bisectExpiries = (
    from: number,
    expiredAtStart: readonly string[],
    to: number,
    expiredAtEnd: readonly string[],
  ): void => {
    if (first.length >= most || expiredAtEnd.length === expiredAtStart.length) return;
    if (to - from > 1) {
      const middle = Math.floor((from + to) / 2);
      const expiredAtMiddle = listIdsExpiredBy(times[middle] ?? now);
      bisectExpiries(from, expiredAtStart, middle, expiredAtMiddle);
      bisectExpiries(middle, expiredAtMiddle, to, expiredAtEnd);
      return;
    }
    const alreadyExpired = new Set(expiredAtStart);
    first.push(
      ...expiredAtEnd.filter((id) => !alreadyExpired.has(id)).map((id) => ({ id, at: times[to] ?? now })),
    );
  };
  const last = times.length - 1;
  const finallyExpired = listIdsExpiredBy(times[last] ?? now);
  const end = times.findLastIndex((time) => time < before);
  if (end >= 0)
    bisectExpiries(-1, [], end, end === last ? finallyExpired : listIdsExpiredBy(times[end] ?? now));
  return { ids: finallyExpired, first: first.slice(0, most) };
}

const toCandidate = (takenAt: number): RetentionCandidate => ({
  id: `run ${takenAt}`,
  state: "verified",
  takenAt,
  receivedAt: takenAt,
  pinned: false,
  isProven: false,
  isFull: true,
});
