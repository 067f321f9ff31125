import { type Moment, toDate, utcDate, utcDayKey, utcTime } from "#core/kernel/time-words.ts";
import { unknownText } from "./format.ts";

export { type Moment, utcDate, utcDayKey, utcMinute, utcShort, utcTime } from "#core/kernel/time-words.ts";

const weekdays = ["Sun", "Mon", "Tue", "Wed", "Thu", "Fri", "Sat"] as const;

/** `Thu 23 Jul`, with the year only if it isn't the current one. */
export function utcDay(at: Moment, now: number): string {
  const date = toDate(at);
  return date === null ? unknownText : `${weekdays[date.getUTCDay()] ?? ""} ${utcDate(at, now)}`;
}

/** `Today, Thu 23 Jul` for the day of `now`, else the day alone: the heading of a group of rows. */
export function utcDayHeading(at: Moment, now: number): string {
  const day = utcDay(at, now);
  return day !== unknownText && utcDayKey(at) === utcDayKey(now) ? `Today, ${day}` : day;
}

/** `Thu 23 Jul 02:32:04 UTC`, for titles and tooltips. */
export function utcTitle(at: Moment, now: number): string {
  return toDate(at) === null ? unknownText : `${utcDay(at, now)} ${utcTime(at)} UTC`;
}

/** The same time in the browser's time zone. Don't use it on the server, which has another. */
export function localTitle(at: Moment): string {
  const date = toDate(at);
  if (date === null) return "";
  return `Local: ${date.toLocaleString("en-GB", {
    weekday: "short",
    day: "numeric",
    month: "short",
    hour: "2-digit",
    minute: "2-digit",
    second: "2-digit",
    timeZoneName: "short",
  })}`;
}

/** Milliseconds from `at` to `now`; null for an unknown time. */
export function ageMs(at: Moment, now: number): number | null {
  const date = toDate(at);
  return date === null ? null : now - date.getTime();
}
