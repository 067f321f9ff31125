import { dayMs, hourMs, minuteMs } from "#core/kernel/durations.ts";
import { months, utcDayKey } from "#core/kernel/time-words.ts";
import { momentsOf, startOfDay } from "#core/kernel/zone.ts";
import { plainText } from "../table/arrange.ts";
import { type Times, weekdays } from "./times.ts";

export type TypedTime =
  | { kind: "day"; atMs: number; endMs: number }
  /** `againMs`: when the clocks show it for the second time, in the night when they go back. */
  | { kind: "time"; atMs: number; againMs: number | null }
  /** The clocks jump over it. */
  | { kind: "skipped" }
  | { kind: "invalid" };

/** Whether "Tuesday" is the last or the next one. Both include today. */
type Direction = "past" | "future";

const invalid = { kind: "invalid" } as const;
const clockPattern = /(?:^| |(?<=\d)t)(?:at )?(\d\d?):([0-5]\d)(?::([0-5]\d(?:\.\d+)?))? ?([ap]m\b)? ?(.*)$/;

/** Reads `Tuesday 14:00`, `14:00`, `25 Oct 02:30 CET`, `2026-10-25` or ISO 8601. The default zone is the page's. */
export function parseTypedTime(typed: string, times: Times, direction: Direction): TypedTime {
  const text = plainText(typed)
    .replace(/[\p{Pd}−]/gu, "-")
    .replace(/[\s,]+/g, " ")
    .trim();
  if (text === "") return invalid;
  const clock = clockPattern.exec(text);
  const [, hour, minute, second = 0, half, zoneText = ""] = clock ?? [];
  const offsetMs = offsetOf(zoneText);
  const localNow = offsetMs === null ? times.zone.toLocal(times.now) : times.now + offsetMs;
  const day = dayOf(text.slice(0, clock?.index), Math.floor(localNow / dayMs) * dayMs, direction);
  if (day === null) return invalid;
  if (clock === null)
    return { kind: "day", atMs: startOfDay(times.zone, day), endMs: startOfDay(times.zone, day + dayMs) };

  if (Number(hour) > (half === undefined ? 23 : 12)) return invalid;
  const hours = half === undefined ? Number(hour) : (Number(hour) % 12) + (half === "pm" ? 12 : 0);
  const local = day + hours * hourMs + Number(minute) * minuteMs + Math.round(Number(second) * 1_000);
  if (offsetMs !== null) return { kind: "time", atMs: local - offsetMs, againMs: null };
  const moments = momentsOf(times.zone, local);
  if (moments.length === 0) return { kind: "skipped" };
  const [atMs, againMs = null] = moments.filter((at) =>
    ["", times.zoneName(at).toLowerCase()].includes(zoneText),
  );
  return atMs === undefined ? invalid : { kind: "time", atMs, againMs };
}

/** `z`, `utc`, `+02:00` or `utc+2`; null for other text. */
function offsetOf(text: string): number | null {
  if (/^(?:z|utc|gmt)$/.test(text)) return 0;
  const [, sign, hours, minutes = 0] = /^(?:utc|gmt)?([+-])(0?\d|1[0-4])(?::?([0-5]\d))?$/.exec(text) ?? [];
  if (sign === undefined) return null;
  return (sign === "-" ? -1 : 1) * (Number(hours) * hourMs + Number(minutes) * minuteMs);
}

const nearDays = new Map([
  ["", 0],
  ["today", 0],
  ["yesterday", -1],
  ["tomorrow", 1],
]);
const weekdayPattern = /^(?:sun|mon|tues?|wed(?:nes)?|thu(?:rs)?|fri|sat(?:ur)?)(?:day)?(?: |$)/;
const datePatterns = [
  /^(?<year>\d{4})[-/](?<month>\d\d?)[-/](?<day>\d\d?)$/,
  /^(?<day>\d\d?)\.(?<month>\d\d?)\.(?<year>\d{4})?$/,
  /^(?<day>\d\d?)\.? (?<month>[a-z]{3,9})(?: (?<year>\d{4}))?$/,
  /^(?<month>[a-z]{3,9}) (?<day>\d\d?)(?: (?<year>\d{4}))?$/,
];

const indexIn = (names: readonly string[], text: string): number =>
  names.findIndex((name) => text.startsWith(name.toLowerCase()));

/** Midnight of the day on the zone's clocks, or null. */
function dayOf(text: string, today: number, direction: Direction): number | null {
  const near = nearDays.get(text);
  if (near !== undefined) return today + near * dayMs;
  const sign = direction === "past" ? -1 : 1;
  const date = text.replace(weekdayPattern, "");
  if (date === "") {
    const days = (sign * (indexIn(weekdays, text) - new Date(today).getUTCDay()) + 7) % 7;
    return today + sign * days * dayMs;
  }
  const { year, month = "", day } = datePatterns.map((one) => one.exec(date)?.groups).find(Boolean) ?? {};
  const monthIndex = /^\d/.test(month) ? Number(month) - 1 : indexIn(months, month);
  const inYear = (one: number) => Date.UTC(one, monthIndex, Number(day));
  const thisYear = new Date(today).getUTCFullYear();
  const nearestYear = sign * (inYear(thisYear) - today) < 0 ? thisYear + sign : thisYear;
  const midnight = inYear(Number(year ?? nearestYear));
  // JavaScript would turn 30 February into a day in March.
  return new Date(midnight).getUTCMonth() === monthIndex && /^(?:19[7-9]|2)/.test(utcDayKey(midnight))
    ? midnight
    : null;
}
