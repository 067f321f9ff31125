import { dayMs } from "#core/kernel/durations.ts";

const dayPattern = /^(\d{4}-\d{2}-\d{2})\.\.(\d{4}-\d{2}-\d{2})$/;

/** Both in ms; `toMs` null means up to now, and `toMs` is exclusive. */
export type TimeRange = { fromMs: number; toMs: number | null };

/** Parses two UTC days, `2026-07-09..2026-07-23`; null for other text. */
export function parseDays(text: string): TimeRange | null {
  const match = dayPattern.exec(text);
  if (match === null) return null;
  const fromMs = Date.parse(`${match[1]}T00:00:00Z`);
  const lastMs = Date.parse(`${match[2]}T00:00:00Z`);
  if (Number.isNaN(fromMs) || Number.isNaN(lastMs) || lastMs < fromMs) return null;
  return { fromMs, toMs: lastMs + dayMs };
}

/** A month or a quarter, as the two days in the URL. */
export type CalendarSpan = { value: string; label: string };

const dayText = (ms: number): string => new Date(ms).toISOString().slice(0, 10);

function spanOf(year: number, month: number, months: 1 | 3): CalendarSpan & TimeRange {
  const [fromMs, toMs] = [Date.UTC(year, month), Date.UTC(year, month + months)];
  const from = new Date(fromMs);
  const name =
    months === 1
      ? from.toLocaleString("en-GB", { month: "long", timeZone: "UTC" })
      : `Q${Math.floor(from.getUTCMonth() / 3) + 1}`;
  const label = `${name} ${from.getUTCFullYear()}`;
  return { value: `${dayText(fromMs)}..${dayText(toMs - dayMs)}`, label, fromMs, toMs };
}

/** This and the last month, this and the last quarter: the usual periods of an audit. */
export function calendarSpans(nowMs: number): CalendarSpan[] {
  const now = new Date(nowMs);
  const [year, month] = [now.getUTCFullYear(), now.getUTCMonth()];
  const quarter = month - (month % 3);
  return [
    spanOf(year, month, 1),
    spanOf(year, month - 1, 1),
    spanOf(year, quarter, 3),
    spanOf(year, quarter - 3, 3),
  ];
}

/** `Q4 2026` for exactly those days; null for others. */
export function calendarName({ fromMs, toMs }: TimeRange): string | null {
  const from = new Date(fromMs);
  const lengths = from.getUTCMonth() % 3 === 0 ? ([1, 3] as const) : ([1] as const);
  const spans = lengths.map((months) => spanOf(from.getUTCFullYear(), from.getUTCMonth(), months));
  return spans.find((span) => span.fromMs === fromMs && span.toMs === toMs)?.label ?? null;
}

/** The last day in the range, for a label; null if the range ends now. */
export function lastDayMs(range: TimeRange): number | null {
  return range.toMs === null ? null : range.toMs - dayMs;
}
