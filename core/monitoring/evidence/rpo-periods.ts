import type { RpoRecord } from "#core/backup/schedules/index.ts";
import { minuteMs } from "#core/kernel/time/durations.ts";
import { computeOverdueAgeMs } from "#core/platform/clusters/names.ts";
import type { EvidenceReport } from "./contract.ts";
import type { SnapshotCoverage } from "./coverage.ts";
import { always, appendSpan, measureSpanMs, splitSpans, type TimeSpan } from "./time-spans.ts";

export type RpoSpan = TimeSpan & { minutes: number };
/** When a datacenter had a recent snapshot. It grows with the gaps, not with the snapshots. `rpos` cover all time, or none. */
export type RecentTimes = {
  rpos: readonly RpoSpan[];
  withSnapshot: TimeSpan[];
  /** When a snapshot was known to be unusable, by the time at which it was taken. */
  unusable: Map<number, TimeSpan[]>;
};
type RpoResults = Pick<EvidenceReport["datacenters"][number], "objectives" | "objectiveAssumedUntil">;

/** A new datacenter gets its first record with its first health check, a moment after its cluster was added. */
const firstCheckMs = 5 * minuteMs;

/** When the RPO changed, oldest first. If the clock was set back, the later record wins. */
export const listRpoChangeTimes = (records: readonly RpoRecord[]): number[] =>
  records.map((_, at) => Math.min(...records.slice(at).map(({ sinceMs }) => sinceMs))).slice(1);

/** The RPO at each time. Empty if none is known. @param currentMinutes as for `judgeRpoPeriods` */
export function listRpoSpans(records: readonly RpoRecord[], currentMinutes: number | null): RpoSpan[] {
  if (records.length === 0) return currentMinutes === null ? [] : [{ ...always, minutes: currentMinutes }];
  const changesMs = listRpoChangeTimes(records);
  return records.map(({ minutes }, at) => ({
    fromMs: changesMs[at - 1] ?? always.fromMs,
    untilMs: changesMs[at] ?? always.untilMs,
    minutes,
  }));
}

/**
 * Judges each part of a period by the RPO that alerts used then. The time before the first record uses that record.
 * @param currentMinutes for a datacenter without any record. null: its cluster was removed.
 */
export function judgeRpoPeriods(
  records: readonly RpoRecord[],
  currentMinutes: number | null,
  { since, end, gapsMinutes }: SnapshotCoverage["judged"],
  recent?: RecentTimes,
): RpoResults {
  const sinceMs = since.getTime();
  const endMs = end.getTime();
  const changesMs = listRpoChangeTimes(records);
  const rpoPeriods = gapsMinutes
    .map((longestGapMinutes, at) => {
      const minutes = records[at]?.minutes ?? currentMinutes;
      const fromMs = Math.max(sinceMs, changesMs[at - 1] ?? sinceMs);
      const untilMs = Math.min(endMs, changesMs[at] ?? endMs);
      if (minutes === null || fromMs >= untilMs) return null;
      // The gaps between snapshots don't show a time in which the latest one was unusable.
      const unusableGaps = recent?.unusable.size
        ? splitSpans([{ fromMs, untilMs }], recent.withSnapshot).outside
        : [];
      return {
        from: new Date(fromMs).toISOString(),
        until: new Date(untilMs).toISOString(),
        minutes,
        longestGapMinutes,
        isMet:
          longestGapMinutes * minuteMs <= computeOverdueAgeMs(minutes) &&
          unusableGaps.every((gap) => measureSpanMs(gap) < minuteMs / 2),
      };
    })
    .filter((period) => period !== null);
  const recordedMs = records[0]?.sinceMs ?? endMs;
  const isAssumed = rpoPeriods.length > 0 && recordedMs > sinceMs + firstCheckMs;
  return {
    objectives: rpoPeriods,
    objectiveAssumedUntil: isAssumed ? new Date(recordedMs).toISOString() : null,
  };
}

/** Counts the time for which a snapshot is within the RPO, and isn't known to be unusable. @param sinceMs when it begins to count. */
export function addSnapshotSpan(
  { rpos, withSnapshot, unusable }: RecentTimes,
  takenMs: number,
  sinceMs = takenMs,
): void {
  const unusableSpans = unusable.get(takenMs);
  for (const rpo of rpos) {
    const fromMs = Math.max(rpo.fromMs, sinceMs);
    const untilMs = Math.min(rpo.untilMs, takenMs + computeOverdueAgeMs(rpo.minutes));
    if (unusableSpans === undefined) appendSpan(withSnapshot, fromMs, untilMs);
    else withSnapshot.push(...splitSpans([{ fromMs, untilMs }], unusableSpans).outside);
  }
}
