import { monthAbbreviations, toUtcDayKey } from "#core/kernel/text/time-text.ts";
import { dayMs, hourMs, minuteMs } from "#core/kernel/time/durations.ts";
import { findStartOfLocalDay, toUtcMoments } from "#core/kernel/time/time-zone.ts";
import { normalizeForSearch } from "../table/arrange.ts";
import { shortWeekdayNames, type Times } from "./times.ts";

type TypedTime =
  | { kind: "day"; atMs: number; endMs: number }
  /** `againMs`: when the clocks show it for the second time, in the night when they go back. */
  | { kind: "time"; atMs: number; againMs: number | null }
  /** The time doesn't exist, because daylight saving time skips it. */
  | { kind: "skipped" }
  | { kind: "invalid" };

/** Whether "Tuesday" is the last or the next one. Both include today, but a time in the past is never later than now. */
type Direction = "past" | "future";

const invalid = { kind: "invalid" } as const;
const clockPattern = /(?:^| |(?<=\d)t)(?:at )?(\d\d?):([0-5]\d)(?::([0-5]\d(?:\.\d+)?))? ?([ap]m\b)? ?(.*)$/;

/**
 * Reads `Tuesday 14:00`, `14:00`, `25 Oct 02:30 CET`, `2026-10-25` or ISO 8601. The default zone is the page's.
 * @param afterMs the start of a range. A text without a date means the next such time after it.
 */
export function parseTypedTime(
  typed: string,
  times: Times,
  direction: Direction,
  afterMs: number | null = null,
): TypedTime {
  const text = normalizeForSearch(typed)
    .replace(/[\p{Pd}−]/gu, "-")
    .replace(/[\s,]+/g, " ")
    .trim();
  if (text === "") return invalid;
  const clock = clockPattern.exec(text);
  const [, hour, minute, second = 0, half, zoneText = ""] = clock ?? [];
  const offsetMs = parseUtcOffset(zoneText);
  const toLocal = (ms: number) => (offsetMs === null ? times.zone.toLocal(ms) : ms + offsetMs);
  const dayText = text.slice(0, clock?.index);
  const repeatMs = getRepeatIntervalMs(dayText);
  const startMs = repeatMs === 0 ? null : afterMs;
  const today = Math.floor(toLocal(startMs ?? times.now) / dayMs) * dayMs;
  const day = parseDay(dayText, today, startMs === null ? direction : "future");
  if (day === null) return invalid;
  if (clock === null)
    return {
      kind: "day",
      atMs: findStartOfLocalDay(times.zone, day),
      endMs: findStartOfLocalDay(times.zone, day + dayMs),
    };

  if (Number(hour) > (half === undefined ? 23 : 12)) return invalid;
  const hours = half === undefined ? Number(hour) : (Number(hour) % 12) + (half === "pm" ? 12 : 0);
  const local = day + hours * hourMs + Number(minute) * minuteMs + Math.round(Number(second) * 1_000);
  const toUtcTimes = (wall: number) =>
    offsetMs !== null
      ? [wall - offsetMs]
      : toUtcMoments(times.zone, wall).filter((at) =>
          ["", times.zoneName(at).toLowerCase()].includes(zoneText),
        );
  // A time that daylight saving skips has no UTC time, so it is compared in local time.
  const isTypedTimeAfter = (ms: number, at: number | undefined) =>
    at === undefined ? local > toLocal(ms) : at > ms;
  let meant = local;
  if (startMs !== null) {
    if (!isTypedTimeAfter(startMs, toUtcTimes(local).at(-1))) meant += repeatMs;
  } else if (direction === "past" && isTypedTimeAfter(times.now + minuteMs - 1, toUtcTimes(local)[0]))
    meant -= repeatMs;
  const [atMs, againMs = null] = toUtcTimes(meant).filter((at) => startMs === null || at > startMs);
  if (atMs !== undefined) return { kind: "time", atMs, againMs };
  return toUtcMoments(times.zone, meant).length === 0 ? { kind: "skipped" } : invalid;
}

/** A time alone comes again every day, and one with a weekday every week. 0: the text names one day. */
function getRepeatIntervalMs(dayText: string): number {
  if (dayText === "") return dayMs;
  return dayText.replace(weekdayPattern, "") === "" ? 7 * dayMs : 0;
}

/** `z`, `utc`, `+02:00` or `utc+2`; null for other text. */
function parseUtcOffset(text: string): number | null {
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

const findNameIndex = (names: readonly string[], text: string): number =>
  names.findIndex((name) => text.startsWith(name.toLowerCase()));

/** Midnight of the day on the zone's clocks, or null. */
function parseDay(text: string, today: number, direction: Direction): number | null {
  const near = nearDays.get(text);
  if (near !== undefined) return today + near * dayMs;
  const sign = direction === "past" ? -1 : 1;
  const date = text.replace(weekdayPattern, "");
  if (date === "") {
    const days = (sign * (findNameIndex(shortWeekdayNames, text) - new Date(today).getUTCDay()) + 7) % 7;
    return today + sign * days * dayMs;
  }
  const {
    year,
    month = "",
    day,
  } = datePatterns.map((pattern) => pattern.exec(date)?.groups).find(Boolean) ?? {};
  const monthIndex = /^\d/.test(month) ? Number(month) - 1 : findNameIndex(monthAbbreviations, month);
  const toMidnightInYear = (fullYear: number) => Date.UTC(fullYear, monthIndex, Number(day));
  const thisYear = new Date(today).getUTCFullYear();
  const nearestYear = sign * (toMidnightInYear(thisYear) - today) < 0 ? thisYear + sign : thisYear;
  const midnight = toMidnightInYear(Number(year ?? nearestYear));
  // JavaScript would turn 30 February into a day in March.
  return new Date(midnight).getUTCMonth() === monthIndex && /^(?:19[7-9]|2)/.test(toUtcDayKey(midnight))
    ? midnight
    : null;
}
