// Times as pages and the server's headlines write them. The browser imports this file, too.

import { dayMs, hourMs, minuteMs } from "../time/durations.ts";

/** Shown for an unknown value, but never for zero. */
export const unknownText = "—";
export const monthAbbreviations: readonly string[] = [
  "Jan",
  "Feb",
  "Mar",
  "Apr",
  "May",
  "Jun",
  "Jul",
  "Aug",
  "Sep",
  "Oct",
  "Nov",
  "Dec",
];

/** ISO 8601 text, or milliseconds since 1970. */
export type TimeInput = string | number | Date | null | undefined;

export function toDate(at: TimeInput): Date | null {
  if (at === null || at === undefined || at === "") return null;
  const date = new Date(at);
  return Number.isNaN(date.getTime()) ? null : date;
}

const padTwoDigits = (value: number) => String(value).padStart(2, "0");

/** `02:32:04`, UTC. */
export function formatUtcTimeOfDay(at: TimeInput): string {
  const date = toDate(at);
  if (date === null) return unknownText;
  return `${padTwoDigits(date.getUTCHours())}:${padTwoDigits(date.getUTCMinutes())}:${padTwoDigits(date.getUTCSeconds())}`;
}

/** `02:32`, UTC. */
export function formatUtcMinute(at: TimeInput): string {
  const text = formatUtcTimeOfDay(at);
  return text === unknownText ? text : text.slice(0, 5);
}

/** `23 Jul`, with the year only if it isn't the current one. */
export function formatUtcDate(at: TimeInput, now: number): string {
  const date = toDate(at);
  if (date === null) return unknownText;
  const year = date.getUTCFullYear();
  const day = `${date.getUTCDate()} ${monthAbbreviations[date.getUTCMonth()] ?? ""}`;
  return year === new Date(now).getUTCFullYear() ? day : `${day} ${year}`;
}

/** Only the time for today, else `22 Jul 23:32`. @param formatTime use formatUtcTimeOfDay to include seconds */
export function formatUtcShort(at: TimeInput, now: number, formatTime = formatUtcMinute): string {
  if (toDate(at) === null) return unknownText;
  return toUtcDayKey(at) === toUtcDayKey(now)
    ? formatTime(at)
    : `${formatUtcDate(at, now)} ${formatTime(at)}`;
}

/** `2026-07-23`: which UTC day a row belongs to. */
export function toUtcDayKey(at: TimeInput): string {
  return toDate(at)?.toISOString().slice(0, 10) ?? "";
}

const unitTable: readonly [ms: number, name: string][] = [
  [dayMs, "d"],
  [hourMs, "h"],
  [minuteMs, "min"],
  [1_000, "s"],
];

/** A duration in its largest units, rounded down: `1 h 52 min`. */
export function formatDurationInUnits(ms: number, units: number): string {
  const first = unitTable.findIndex(([size]) => ms >= size);
  if (first === -1) return "0 s";
  let rest = ms;
  const parts: string[] = [];
  for (const [size, name] of unitTable.slice(first, first + units)) {
    const count = Math.floor(rest / size);
    rest -= count * size;
    if (count > 0) parts.push(`${count} ${name}`);
  }
  return parts.join(" ");
}

/** `42 min`, and from an hour on the minutes too: `1 h 52 min`. Seconds are left out, so that the text rarely changes. */
export const formatElapsedTime = (ms: number): string =>
  formatDurationInUnits(Math.max(0, ms), ms >= hourMs ? 2 : 1);

/** An RPO in minutes: `1 h`, `24 h`, `1 h 30 min`; whole days from 48 h on: `7 d`. */
export function formatRpo(minutes: number): string {
  if (minutes >= 48 * 60 && minutes % (24 * 60) === 0) return `${minutes / (24 * 60)} d`;
  const hours = Math.floor(minutes / 60);
  const rest = minutes % 60;
  if (hours === 0) return `${rest} min`;
  return rest === 0 ? `${hours} h` : `${hours} h ${rest} min`;
}

/** `2026-07-23 02:32 UTC`, for messages and the terminal. */
export const formatUtcTimestamp = (at: TimeInput): string => `${toUtcDayKey(at)} ${formatUtcMinute(at)} UTC`;
