import { dayMs, minuteMs } from "#core/kernel/time/durations.ts";
import { findStartOfLocalDay } from "#core/kernel/time/time-zone.ts";
import type { Times } from "./times.ts";

/** Both in ms, and null for an open end. `toMs` is exclusive. */
export type TimeRange = { fromMs: number | null; toMs: number | null };

const end = String.raw`([12]\d{3}-\d\d-\d\d(?:T[\d:.]+Z)?)?`;
const rangePattern = new RegExp(`^${end}\\.\\.${end}$`);

/**
 * Reads a range in an address: whole days, `2026-07-09..2026-07-23`, or times, `..2026-07-23T12:00:00Z`. It is in UTC, so
 * a link shows the same rows to everyone. Returns null for other text.
 */
export function parseUrlTimeRange(text: string): TimeRange | null {
  const [, from, to] = rangePattern.exec(text) ?? [];
  if (from === undefined && to === undefined) return null;
  const fromMs = from === undefined ? null : Date.parse(from);
  const toMs = to === undefined ? null : Date.parse(to) + (to.includes("T") ? 0 : dayMs);
  return (fromMs ?? 0) < (toMs ?? Number.POSITIVE_INFINITY) ? { fromMs, toMs } : null;
}

export function formatUrlTimeRange({ fromMs, toMs }: TimeRange): string {
  const formatRangeBoundary = (ms: number | null, backMs: number): string => {
    if (ms === null) return "";
    return ms % dayMs === 0 ? toIsoString(ms - backMs).slice(0, 10) : toIsoString(ms).replace(".000", "");
  };
  return `${formatRangeBoundary(fromMs, 0)}..${formatRangeBoundary(toMs, dayMs)}`;
}

const toIsoString = (ms: number): string => new Date(ms).toISOString();

/** The range as a filter of the API. */
export const toTimeRangeFilter = (range: TimeRange | null): { from?: string; to?: string } => ({
  ...(range?.fromMs == null ? {} : { from: toIsoString(range.fromMs) }),
  ...(range?.toMs == null ? {} : { to: toIsoString(range.toMs) }),
});

export const isDayStart = (ms: number, times: Times): boolean => times.dayKey(ms - 1) !== times.dayKey(ms);

/** A month or a quarter, with its range as in an address. */
type CalendarSpan = { value: string; label: string };

/** The month or quarter around a time, or the one that is `back` before it. */
function buildCalendarSpan(atMs: number, months: 1 | 3, back: number, { zone }: Times): CalendarSpan {
  const at = new Date(zone.toLocal(atMs));
  const month = at.getUTCMonth() - (at.getUTCMonth() % months) - back * months;
  const from = new Date(Date.UTC(at.getUTCFullYear(), month));
  const name =
    months === 1
      ? from.toLocaleString("en-GB", { month: "long", timeZone: "UTC" })
      : `Q${from.getUTCMonth() / 3 + 1}`;
  const toMs = findStartOfLocalDay(zone, Date.UTC(at.getUTCFullYear(), month + months));
  const value = formatUrlTimeRange({ fromMs: findStartOfLocalDay(zone, from.getTime()), toMs });
  return { value, label: `${name} ${from.getUTCFullYear()}` };
}

const spanMonths = [1, 3] as const;

/** This and the last month, this and the last quarter: the usual periods of an audit. */
export const listRecentCalendarSpans = (times: Times): CalendarSpan[] =>
  spanMonths.flatMap((months) => [0, 1].map((back) => buildCalendarSpan(times.now, months, back, times)));

/** `before 22 Jul 14:00 CEST`, `9 Jul to 23 Jul` or `Q4 2026`. */
export function describeTimeRange(range: TimeRange, times: Times): string {
  const { fromMs, toMs } = range;
  const formatTime = (ms: number | null) => ((ms ?? 0) % minuteMs === 0 ? times.short(ms) : times.exact(ms));
  if (fromMs === null) return `before ${formatTime(toMs)}`;
  if (toMs === null) return `since ${formatTime(fromMs)}`;
  if (!isDayStart(fromMs, times) || !isDayStart(toMs, times))
    return `${formatTime(fromMs)} to ${formatTime(toMs)}`;
  const span = spanMonths
    .map((months) => buildCalendarSpan(fromMs, months, 0, times))
    .find(({ value }) => value === formatUrlTimeRange(range));
  return span?.label ?? [...new Set([times.date(fromMs), times.date(toMs - 1)])].join(" to ");
}
