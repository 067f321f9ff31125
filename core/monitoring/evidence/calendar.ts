import { dayMs, minuteMs } from "#core/kernel/time/durations.ts";
import { computeOverdueAgeMs } from "#core/platform/clusters/names.ts";
import type { CalendarPeriod, EvidenceReport } from "./contract.ts";
import type { RecentTimes } from "./recent-times.ts";
import { always, measureSpanMs, splitSpans, type TimeSpan } from "./time-spans.ts";

type Datacenter = EvidenceReport["datacenters"][number];

/** What is known about one datacenter. */
export type CalendarFacts = {
  /** The part of the period in which Snapkeep was responsible for it. */
  judged: TimeSpan;
  /** When it got its first snapshot, or else when its cluster was added. */
  beganMs: number;
  times: RecentTimes;
  daysWithoutSnapshot: Datacenter["snapshots"]["daysWithout"];
  /** Since when a snapshot without a record had no off-host copy. */
  copiesRecordedSinceMs: number;
  withoutDestination: readonly (TimeSpan & { stop: Datacenter["offHost"]["stop"] })[];
  /** Its passed drills and restores, including the last one before the period. */
  provenMs: readonly number[];
  proofLimits: readonly (TimeSpan & { days: number })[];
  notNeeded: { copy: readonly TimeSpan[]; drill: readonly TimeSpan[] };
};

/** The time that a new datacenter has to get a destination. */
export const firstCopyDays = 7;
/** Gaps between snapshots are judged in whole minutes. */
const roundingMs = minuteMs / 2;
/** After a long pause, a new snapshot outdates the last copy a moment before it has its own. */
const copyingMs = 5 * minuteMs;

const toIso = (ms: number): string => new Date(ms).toISOString();

/** Judges each moment of the period by the console's rules for snapshots, off-host copies and proven restores. */
export function judgeCalendar(facts: CalendarFacts): Pick<Datacenter, "calendar" | "offHost" | "proof"> {
  const { judged, times } = facts;
  const withoutSnapshot = listSpansWithoutSnapshot(facts);
  const offHost = judgeOffHostCopies(facts, withoutSnapshot);
  const lastExceptionMs = Date.parse(offHost.findLast(({ state }) => state === "exception")?.from ?? "");
  const stop = facts.withoutDestination.find(
    ({ fromMs, untilMs }) => fromMs <= lastExceptionMs && lastExceptionMs < untilMs,
  )?.stop;
  return {
    calendar: {
      from: toIso(judged.fromMs),
      until: toIso(judged.untilMs),
      snapshots: toPeriods(withoutSnapshot, "exception"),
      offHost,
      proofs: judgeProofs(facts),
    },
    offHost: {
      lastTakenAt: times.lastCopiedMs === null ? null : toIso(times.lastCopiedMs),
      stop: stop ?? null,
    },
    proof: summarizeProofs(facts),
  };
}

function listSpansWithoutSnapshot({ judged, times, daysWithoutSnapshot }: CalendarFacts): TimeSpan[] {
  if (times.rpos.length > 0)
    return splitSpans([judged], times.withSnapshot).outside.filter((gap) => measureSpanMs(gap) >= roundingMs);
  const days = daysWithoutSnapshot.map(({ from, to }) => ({
    fromMs: Date.parse(from),
    untilMs: Date.parse(to) + dayMs,
  }));
  return splitSpans([judged], days).inside;
}

function judgeOffHostCopies(facts: CalendarFacts, withoutSnapshot: readonly TimeSpan[]): CalendarPeriod[] {
  const { judged, times, beganMs, notNeeded } = facts;
  const gaps = splitSpans([judged], times.withCopy).outside.filter(
    (gap) => gap.untilMs === judged.untilMs || measureSpanMs(gap) > copyingMs,
  );
  return explainGaps(gaps, [
    ["not-needed", notNeeded.copy],
    ["new", [{ ...always, untilMs: beganMs + firstCopyDays * dayMs }]],
    ["unknown", times.rpos.length === 0 ? [always] : listSpansWithPossibleCopy(facts, withoutSnapshot)],
  ]);
}

/**
 * Before the records began, each snapshot may have had a copy that has expired since, unless no destination was enabled.
 * The last such copy would have been recent for one more RPO, and for as long as no snapshot followed.
 */
function listSpansWithPossibleCopy(
  { times, copiesRecordedSinceMs, withoutDestination }: CalendarFacts,
  withoutSnapshot: readonly TimeSpan[],
): TimeSpan[] {
  const unrecorded = splitSpans([{ ...always, untilMs: copiesRecordedSinceMs }], withoutDestination).outside;
  return unrecorded.map(({ fromMs, untilMs: lastMs }) => {
    const expiryMs = Math.max(
      ...times.rpos.map((rpo) => {
        const overdueMs = lastMs + computeOverdueAgeMs(rpo.minutes);
        return rpo.fromMs < overdueMs ? Math.min(rpo.untilMs, overdueMs) : lastMs;
      }),
    );
    const pause = withoutSnapshot.find((gap) => gap.fromMs <= expiryMs && expiryMs < gap.untilMs);
    return { fromMs, untilMs: pause?.untilMs ?? expiryMs };
  });
}

function judgeProofs({ judged, beganMs, provenMs, proofLimits, notNeeded }: CalendarFacts): CalendarPeriod[] {
  const listValidSpans = (atMs: number): TimeSpan[] =>
    proofLimits.map(({ fromMs, untilMs, days }) => ({
      fromMs: Math.max(fromMs, atMs),
      untilMs: Math.min(untilMs, atMs + days * dayMs),
    }));
  return explainGaps(splitSpans([judged], provenMs.flatMap(listValidSpans)).outside, [
    ["not-needed", notNeeded.drill],
    ["new", [{ ...always, untilMs: beganMs }, ...listValidSpans(beganMs)]],
  ]);
}

function summarizeProofs({ judged, beganMs, provenMs, proofLimits }: CalendarFacts): Datacenter["proof"] {
  const timesMs = provenMs.filter((atMs) => atMs <= judged.untilMs).toSorted((a, b) => a - b);
  const earlierMs = timesMs.findLast((atMs) => atMs < judged.fromMs);
  const periodTimesMs = timesMs.filter((atMs) => atMs >= judged.fromMs);
  const startsMs = [earlierMs ?? Math.min(beganMs, judged.untilMs), ...periodTimesMs];
  const longestGapMs = startsMs.reduce(
    (longestMs, atMs, position) => Math.max(longestMs, (startsMs[position + 1] ?? judged.untilMs) - atMs),
    0,
  );
  const lastMs = timesMs.at(-1);
  return {
    provenAt: periodTimesMs.map(toIso),
    lastAt: lastMs === undefined ? null : toIso(lastMs),
    limitDays: proofLimits.find(({ untilMs }) => judged.untilMs <= untilMs)?.days ?? 0,
    longestGapDays: Math.round((longestGapMs / dayMs) * 10) / 10,
  };
}

/** Each part of a gap gets the first explanation that covers it. What is left is an exception. */
function explainGaps(
  gaps: readonly TimeSpan[],
  explanations: readonly [state: CalendarPeriod["state"], spans: readonly TimeSpan[]][],
): CalendarPeriod[] {
  const periods: CalendarPeriod[][] = [];
  let unexplained = gaps;
  for (const [state, spans] of explanations) {
    const { inside, outside } = splitSpans(unexplained, spans);
    periods.push(toPeriods(inside, state));
    unexplained = outside;
  }
  return [...periods, toPeriods(unexplained, "exception")]
    .flat()
    .sort((a, b) => a.from.localeCompare(b.from));
}

/** Spans that are less than a day apart become one period, so that a year of short gaps makes no huge report. */
function toPeriods(spans: readonly TimeSpan[], state: CalendarPeriod["state"]): CalendarPeriod[] {
  const groups: (TimeSpan & { totalMs: number })[] = [];
  for (const span of spans) {
    const last = groups.at(-1);
    if (last === undefined || span.fromMs - last.untilMs >= dayMs)
      groups.push({ ...span, totalMs: measureSpanMs(span) });
    else Object.assign(last, { untilMs: span.untilMs, totalMs: last.totalMs + measureSpanMs(span) });
  }
  return groups.map(({ fromMs, untilMs, totalMs }) => ({
    from: toIso(fromMs),
    until: toIso(untilMs),
    state,
    minutes: Math.ceil(totalMs / minuteMs),
  }));
}
