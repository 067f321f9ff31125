import { dayMs, minuteMs } from "#core/kernel/time/durations.ts";
import type { CalendarPeriod, EvidenceReport } from "./contract.ts";
import type { SafeguardSpan } from "./protection-store.ts";
import { measureSpanMs, mergeSpans, splitSpans, type TimeSpan } from "./time-spans.ts";

type Datacenter = EvidenceReport["datacenters"][number];

/** What is known about one datacenter. */
export type CalendarFacts = {
  /** The part of the period in which Snapkeep was responsible for it. */
  judged: TimeSpan;
  /** When it had a snapshot within its RPO. null: no RPO is known. */
  withSnapshot: readonly TimeSpan[] | null;
  daysWithoutSnapshot: Datacenter["snapshots"]["daysWithout"];
  /** The states of its safeguards, as the console recorded them, oldest first. */
  records: readonly SafeguardSpan[];
  /** Its passed drills and restores, including the last one before the period. */
  provenMs: readonly number[];
};

/** Gaps between snapshots are judged in whole minutes. */
const roundingMs = minuteMs / 2;
/** A new snapshot can outdate the last copy a moment before it has its own, and a new datacenter waits for its first record. */
const delayMs = 5 * minuteMs;

const toIso = (ms: number): string => new Date(ms).toISOString();

/** Turns the records of a datacenter into the lines of its calendar. */
export function judgeCalendar(
  facts: CalendarFacts,
): Pick<Datacenter, "calendar" | "offHost" | "proof" | "missingSafeguards"> {
  const { judged } = facts;
  const lastCopySpan = listRecordedSpans(facts, "copy", "ok").at(-1);
  return {
    calendar: {
      from: toIso(judged.fromMs),
      until: toIso(judged.untilMs),
      snapshots: toPeriods(listSpansWithoutSnapshot(facts), "exception"),
      offHost: listUnmetPeriods(facts, "copy"),
      proofs: listUnmetPeriods(facts, "drill"),
    },
    offHost: { lastRecentAt: lastCopySpan === undefined ? null : toIso(lastCopySpan.untilMs) },
    proof: summarizeProofs(facts),
    missingSafeguards: (["schedule", "retention", "notified"] as const).flatMap((name) =>
      toPeriods(
        listRecordedSpans(facts, name, "gap").filter((span) => isMoreThanDelay(span, judged)),
        "exception",
      ).map(({ from, until, minutes }) => ({ name, from, until, minutes })),
    ),
  };
}

function listSpansWithoutSnapshot({ judged, withSnapshot, daysWithoutSnapshot }: CalendarFacts): TimeSpan[] {
  if (withSnapshot !== null)
    return splitSpans([judged], withSnapshot).outside.filter((gap) => measureSpanMs(gap) >= roundingMs);
  const days = daysWithoutSnapshot.map(({ from, to }) => ({
    fromMs: Date.parse(from),
    untilMs: Date.parse(to) + dayMs,
  }));
  return splitSpans([judged], days).inside;
}

function listRecordedSpans(
  { judged, records }: CalendarFacts,
  name: SafeguardSpan["safeguard"],
  state?: SafeguardSpan["state"],
): TimeSpan[] {
  const spans = records.filter(
    (record) => record.safeguard === name && record.state === (state ?? record.state),
  );
  return mergeSpans(splitSpans([judged], spans).inside);
}

/** What still lasts at the end of the period isn't known to be short. */
const isMoreThanDelay = (span: TimeSpan, judged: TimeSpan): boolean =>
  span.untilMs === judged.untilMs || measureSpanMs(span) > delayMs;

function listUnmetPeriods(facts: CalendarFacts, name: "copy" | "drill"): CalendarPeriod[] {
  const isLong = (span: TimeSpan) => isMoreThanDelay(span, facts.judged);
  const unrecorded = splitSpans([facts.judged], listRecordedSpans(facts, name)).outside;
  return [
    ...toPeriods(listRecordedSpans(facts, name, "gap").filter(isLong), "exception"),
    ...toPeriods(listRecordedSpans(facts, name, "not_needed"), "not-needed"),
    ...toPeriods(listRecordedSpans(facts, name, "new"), "new"),
    ...toPeriods(unrecorded.filter(isLong), "unknown"),
  ].sort((a, b) => a.from.localeCompare(b.from));
}

function summarizeProofs({ judged, provenMs, records }: CalendarFacts): Datacenter["proof"] {
  const timesMs = provenMs.filter((atMs) => atMs <= judged.untilMs).toSorted((a, b) => a - b);
  const earlierMs = timesMs.findLast((atMs) => atMs < judged.fromMs);
  const periodTimesMs = timesMs.filter((atMs) => atMs >= judged.fromMs);
  const startsMs = [earlierMs ?? judged.fromMs, ...periodTimesMs];
  const longestGapMs = startsMs.reduce(
    (longestMs, atMs, position) => Math.max(longestMs, (startsMs[position + 1] ?? judged.untilMs) - atMs),
    0,
  );
  const lastMs = timesMs.at(-1);
  return {
    provenAt: periodTimesMs.map(toIso),
    lastAt: lastMs === undefined ? null : toIso(lastMs),
    limitDays: records.findLast(({ safeguard }) => safeguard === "drill")?.limitDays ?? null,
    longestGapDays: Math.round((longestGapMs / dayMs) * 10) / 10,
  };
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
