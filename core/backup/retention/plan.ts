import type { Completeness } from "#core/backup/snapshots/names.ts";
import { dayMs, hourMs } from "#core/kernel/time/durations.ts";
import { createTimeZoneConverter, type TimeZoneConverter } from "#core/kernel/time/time-zone.ts";
import { type GuardName, type RuleName, ruleNames, sourceKeptMs } from "./names.ts";

/** When a month begins. Months are counted from January of the year 0. */
const toMonthStartMs = (month: number): number => Date.UTC(Math.floor(month / 12), month % 12);

let lastMonth = { month: 0, from: 0, until: 0 };

/** Caches the latest month, because a date takes a third of a plan's time, and the next snapshot is usually in it. */
function toMonthNumber(local: number): number {
  if (local >= lastMonth.from && local < lastMonth.until) return lastMonth.month;
  const date = new Date(local);
  const month = date.getUTCFullYear() * 12 + date.getUTCMonth();
  lastMonth = { month, from: toMonthStartMs(month), until: toMonthStartMs(month + 1) };
  return month;
}

export type RetentionRules = Record<RuleName, number> & { leastDays: number; timeZone: string };

/** The properties of a snapshot with an archive that the rules need. Times in ms since 1970. */
export type RetentionCandidate = {
  id: string;
  state: "verified" | "stale" | "corrupt";
  takenAt: number;
  /** When Snapkeep received it: later than `takenAt` for an upload. */
  receivedAt: number;
  pinned: boolean;
  isProven: boolean;
  /** Whether it was taken with an API token, as by a backup script. */
  isScripted?: boolean;
  isByFolderToken?: boolean;
  /** Whether it is a file that Snapkeep didn't take. Only its label says that it is from this datacenter. */
  isUpload?: boolean;
  /** Whether Snapkeep took it after a partial restore or an undo. */
  isAfterRestore?: boolean;
  /** Unknown for the copy of a deleted snapshot. */
  completeness?: Completeness | null;
  /** When it was last restored, in full or in part. */
  restoredAt?: number | null;
  /** Whether it has the usual number of records. The latest of these stays. */
  isFull?: boolean;
  /** Whether it is the latest snapshot without any loss of records, not even a small one. It always stays. */
  lacksNone?: boolean;
  /**
   * The current time of the clock that dated it, if that had never been changed. If unset, the clock wasn't changed.
   */
  nowByItsClock?: number;
  /** How often the clock was set back since. Snapshots from before that are older, whatever their date. */
  clockSetBacks?: number;
};

/**
 * Why a snapshot stays. `until`: the earliest deletion if all scheduled snapshots succeed; null: unknown. `isCertain`:
 * it stays until then in any case, because its period is over. Only an older archive that is added later can replace it.
 */
export type KeepReason = { by: RuleName | GuardName; until: number | null; isCertain: boolean };

/** How long after its period a snapshot can still be verified. */
const lateMs = 3_600_000;

export type PeriodicRule = Exclude<RuleName, "last">;
type Period = {
  /** The number of the period that a time is in, by the clocks of the zone. */
  toNumber: (local: number) => number;
  /** When a period of a number begins there. */
  toStartMs: (period: number) => number;
  longestMs: number;
};
const periods: Record<PeriodicRule, Period> = {
  hourly: {
    toNumber: (local) => Math.floor(local / hourMs),
    toStartMs: (hour) => hour * hourMs,
    longestMs: hourMs,
  },
  daily: {
    toNumber: (local) => Math.floor(local / dayMs),
    toStartMs: (day) => day * dayMs,
    longestMs: dayMs,
  },
  // 1 January 1970 was a Thursday; weeks begin on Monday.
  weekly: {
    toNumber: (local) => Math.floor((local / dayMs + 3) / 7),
    toStartMs: (week) => (week * 7 - 3) * dayMs,
    longestMs: 7 * dayMs,
  },
  monthly: { toNumber: toMonthNumber, toStartMs: toMonthStartMs, longestMs: 31 * dayMs },
  yearly: {
    toNumber: (local) => Math.floor(toMonthNumber(local) / 12),
    toStartMs: (year) => Date.UTC(year, 0),
    longestMs: 366 * dayMs,
  },
};
/** The number of the period that a time is in, by the clocks of a zone. */
export const toPeriodNumber = (rule: PeriodicRule, utc: number, zone: TimeZoneConverter): number =>
  periods[rule].toNumber(zone.toLocal(utc));
const countClockSetBacks = ({ clockSetBacks = 0 }: RetentionCandidate): number => clockSetBacks;

/**
 * Returns the reasons of each snapshot of a datacenter to stay. Snapshots without a reason are deleted. The simulator,
 * a snapshot's page and the deletion all use this function. Rules only count periods with a snapshot, so a pause
 * deletes nothing.
 *
 * Uploads, and the snapshots that follow restores, displace no other snapshot: whatever would stay without them stays
 * with them, too.
 */
export function planRetention(
  candidates: readonly RetentionCandidate[],
  rules: RetentionRules,
  now: number,
): Map<string, readonly KeepReason[]> {
  const reasons = collectKeepReasons(candidates, rules, now);
  const subsets = [candidates];
  for (const flag of ["isUpload", "isAfterRestore"] as const)
    if (candidates.some((candidate) => candidate[flag]))
      subsets.push(...subsets.map((subset) => subset.filter((candidate) => !candidate[flag])));
  for (const subset of subsets.slice(1))
    for (const [id, ownReasons] of collectKeepReasons(subset, rules, now)) {
      const otherReasons =
        reasons.get(id)?.filter(({ by }) => !ownReasons.some((reason) => reason.by === by)) ?? [];
      reasons.set(id, [...ownReasons, ...otherReasons]);
    }
  return reasons;
}

function collectKeepReasons(
  candidates: readonly RetentionCandidate[],
  rules: RetentionRules,
  now: number,
): Map<string, readonly KeepReason[]> {
  const reasons = new Map<string, KeepReason[]>(candidates.map(({ id }) => [id, []]));
  // Ages only count Snapkeep's running time. Future downtime is unknown, so `until` is the earliest possible deletion.
  const addKeepReason: Keep = ({ id, nowByItsClock = now }, by, until = null, isCertain = false) =>
    void reasons
      .get(id)
      ?.push({ by, until: until === null ? null : until + Math.min(0, now - nowByItsClock), isCertain });

  const counted: RetentionCandidate[] = [];
  for (const snapshot of candidates) {
    const { nowByItsClock = now } = snapshot;
    if (snapshot.pinned) addKeepReason(snapshot, "pinned");
    const minimumAgeEnd = Math.max(snapshot.takenAt, snapshot.receivedAt) + rules.leastDays * dayMs;
    if (minimumAgeEnd > nowByItsClock) addKeepReason(snapshot, "age", minimumAgeEnd, true);
    const sourceEnd = (snapshot.restoredAt ?? Number.NEGATIVE_INFINITY) + sourceKeptMs;
    if (sourceEnd > nowByItsClock) addKeepReason(snapshot, "source", sourceEnd, true);
    const pipelineEnd = snapshot.takenAt + dayMs;
    if (snapshot.isByFolderToken && pipelineEnd > nowByItsClock)
      addKeepReason(snapshot, "pipeline", pipelineEnd, true);
    if (snapshot.takenAt > nowByItsClock) addKeepReason(snapshot, "ahead");
    else if (snapshot.state === "corrupt") addKeepReason(snapshot, "damaged");
    else counted.push(snapshot);
  }
  counted.sort(
    (a, b) =>
      countClockSetBacks(a) - countClockSetBacks(b) || b.takenAt - a.takenAt || (a.id < b.id ? 1 : -1),
  );
  keepProtectedSnapshots(counted, addKeepReason);

  const verified = counted.filter(({ state }) => state === "verified");
  keepLast(verified, rules.last, addKeepReason);
  const zone = createTimeZoneConverter(rules.timeZone);
  for (const rule of ruleNames) {
    if (rule !== "last" && rules[rule] > 0)
      keepPeriods(counted, rule, { limit: rules[rule], zone, addKeepReason, now });
  }
  return reasons;
}

type Keep = (
  snapshot: RetentionCandidate,
  by: KeepReason["by"],
  until?: number | null,
  isCertain?: boolean,
) => void;

/** Until when a snapshot will certainly stay. null: new snapshots can replace it at any time. */
export function findGuaranteedKeepTime(reasons: readonly KeepReason[]): number | null {
  const times = reasons
    .filter(({ isCertain }) => isCertain)
    .map(({ until }) => until)
    .filter((until) => until !== null);
  return times.length === 0 ? null : Math.max(...times);
}

/** Always keeps the latest good, whole, proven and full snapshots, and all that are newer than any good one. */
function keepProtectedSnapshots(counted: readonly RetentionCandidate[], keep: Keep): void {
  const latestGoodIndex = counted.findIndex(({ state }) => state === "verified");
  for (const snapshot of latestGoodIndex === -1 ? counted : counted.slice(0, latestGoodIndex))
    keep(snapshot, "alone");
  const latestGood = counted[latestGoodIndex];
  if (latestGood !== undefined) keep(latestGood, "newest");
  if (latestGood?.completeness != null && latestGood.completeness !== "whole") {
    const verified = counted.filter(({ state }) => state === "verified");
    const latestWhole = verified.find(({ completeness }) => completeness === "whole");
    // On an old Consul, all snapshots can lack auth methods.
    const latestLoadable = verified.find(
      ({ completeness }) => completeness === "whole" || completeness === "incomplete",
    );
    for (const snapshot of new Set([latestWhole, latestLoadable]))
      if (snapshot !== undefined && snapshot !== latestGood) keep(snapshot, "whole");
  }
  const latestProven = counted.find(({ isProven }) => isProven);
  if (latestProven !== undefined) keep(latestProven, "proven");
  const latestFull = counted.find(({ isFull }) => isFull);
  for (const snapshot of counted) if (snapshot === latestFull || snapshot.lacksNone) keep(snapshot, "full");
}

/**
 * Keeps the latest snapshots. Those of scripts in one hour count as one, the latest of them, so that a script in a loop
 * can't displace the history. The others of that hour stay while they are among the very latest.
 */
function keepLast(verified: readonly RetentionCandidate[], limit: number, keep: Keep): void {
  const counted = new Set<string>();
  for (const [at, snapshot] of verified.entries()) {
    const key = snapshot.isScripted
      ? `${countClockSetBacks(snapshot)} ${Math.floor(snapshot.takenAt / hourMs)}`
      : snapshot.id;
    if (at < limit || !counted.has(key)) {
      if (counted.size >= limit) return;
      keep(snapshot, "last");
    }
    counted.add(key);
  }
}

/** How many periods a wrong clock is assumed to have added. Each time that it was set back, it may have added as many. */
const wrongPeriods = 2;

/**
 * Keeps the latest verified snapshot of each of the last periods, or the latest stale one if there is none. Periods go
 * by the snapshots' own times. A changed clock splits a period in two, and so does a pause of Snapkeep, which looks the
 * same. So a few periods that the running time doesn't confirm displace no older one.
 */
function keepPeriods(
  counted: readonly RetentionCandidate[],
  rule: PeriodicRule,
  {
    limit,
    zone,
    addKeepReason,
    now,
  }: { limit: number; zone: TimeZoneConverter; addKeepReason: Keep; now: number },
): void {
  const { toNumber, toStartMs, longestMs } = periods[rule];
  const toPeriod = (utc: number): number => toNumber(zone.toLocal(utc));
  const computeAgeMs = ({ takenAt, nowByItsClock = now }: RetentionCandidate): number =>
    nowByItsClock - takenAt;
  /** The periods with a kept snapshot, by the running time. */
  const keptPeriods = new Set<number>();
  let count = 0;
  const setBacks = counted.reduce((highest, snapshot) => Math.max(highest, countClockSetBacks(snapshot)), 0);
  let oldestMs = 0;
  let periodSnapshot: RetentionCandidate | null = null;
  let period = Number.NaN;
  const keepPeriodSnapshotIfInLimit = () => {
    if (periodSnapshot === null) return;
    const runningPeriod = toPeriod(now - computeAgeMs(periodSnapshot));
    if (keptPeriods.size >= limit && !keptPeriods.has(runningPeriod)) return;
    if (count >= limit + wrongPeriods * (1 + setBacks)) return;
    keptPeriods.add(runningPeriod);
    count += 1;
    oldestMs = Math.max(oldestMs, computeAgeMs(periodSnapshot));
    const openPeriod = toPeriod((periodSnapshot.nowByItsClock ?? now) - lateMs);
    addKeepReason(periodSnapshot, rule, zone.toUtc(toStartMs(period + limit)), period < openPeriod);
  };
  for (const snapshot of counted) {
    // Most of a long history is too old for the rule, and asking the zone is slow.
    if (keptPeriods.size >= limit && computeAgeMs(snapshot) > oldestMs + longestMs) continue;
    const snapshotPeriod = toPeriod(snapshot.takenAt);
    if (
      periodSnapshot === null ||
      snapshotPeriod !== period ||
      countClockSetBacks(snapshot) !== countClockSetBacks(periodSnapshot)
    ) {
      keepPeriodSnapshotIfInLimit();
      [period, periodSnapshot] = [snapshotPeriod, snapshot];
    } else if (periodSnapshot.state === "stale" && snapshot.state === "verified") periodSnapshot = snapshot;
  }
  keepPeriodSnapshotIfInLimit();
}
