import {
  formatUtcDate,
  formatUtcMinute,
  formatUtcShort,
  formatUtcTimeOfDay,
  type TimeInput,
  toDate,
  toUtcDayKey,
  unknownText,
} from "#core/kernel/text/time-text.ts";
import { dayMs } from "#core/kernel/time/durations.ts";
import { createTimeZoneConverter, toUtcMoments } from "#core/kernel/time/time-zone.ts";

export const shortWeekdayNames = ["Sun", "Mon", "Tue", "Wed", "Thu", "Fri", "Sat"] as const;

/** Writes times in one zone. Dates have a year only if it isn't the current one. */
export type Times = ReturnType<typeof createTimeFormatters>;

export function createTimeFormatters(timeZone: string, now: number) {
  const zone = createTimeZoneConverter(timeZone);
  const today = zone.toLocal(now);
  /** `local` is the zone's local time in ms as if it were UTC, so the UTC formatters can format it. */
  const createFormatter =
    (write: (local: number, atMs: number) => string) =>
    (at: TimeInput): string => {
      const atMs = toDate(at)?.getTime();
      return atMs === undefined ? unknownText : write(zone.toLocal(atMs), atMs);
    };
  const zoneName = createFormatter((local, at) => formatZoneName(timeZone, at, local - at));
  const day = createFormatter(
    (local) => `${shortWeekdayNames[new Date(local).getUTCDay()]} ${formatUtcDate(local, today)}`,
  );
  const createZoneIfAmbiguousFormatter = (write: (local: number) => string) =>
    createFormatter((local, at) =>
      toUtcMoments(zone, local).length > 1 ? `${write(local)} ${zoneName(at)}` : write(local),
    );
  return {
    timeZone,
    zone,
    now,
    /** `Berlin`, for the heading of a list, whose times can be from summer and winter. */
    city: timeZone.replace(/^(?!Etc).*\//, "").replaceAll("_", " "),
    /** `CEST` */
    zoneName,
    /** `02:32 CEST`, or `22 Jul 23:32 CEST` on another day. */
    short: createFormatter((local, at) => `${formatUtcShort(local, today)} ${zoneName(at)}`),
    /** The same with seconds. */
    exact: createFormatter(
      (local, at) => `${formatUtcShort(local, today, formatUtcTimeOfDay)} ${zoneName(at)}`,
    ),
    /** `Thu 23 Jul 02:32:04 CEST` */
    title: createFormatter((local, at) => `${day(at)} ${formatUtcTimeOfDay(local)} ${zoneName(at)}`),
    /** `02:32:04`, below a heading that names the zone. Only the hour that the clocks repeat names it, too. */
    time: createZoneIfAmbiguousFormatter(formatUtcTimeOfDay),
    /** The same without seconds. */
    minute: createZoneIfAmbiguousFormatter(formatUtcMinute),
    /** `23 Jul` */
    date: createFormatter((local) => formatUtcDate(local, today)),
    /** `Thu 23 Jul` */
    day,
    /** `Today`, or `Thu 23 Jul` on another day. */
    dayOrToday: createFormatter((local, at) =>
      toUtcDayKey(local) === toUtcDayKey(today) ? "Today" : day(at),
    ),
    /** `2026-07-23` */
    dayKey: createFormatter(toUtcDayKey),
    /** `Today, Thu 23 Jul (CEST)`, or `Sun 25 Oct (CEST, then CET)`: the heading of a day's rows. */
    dayHeading: createFormatter((local, at) => {
      const midnight = Math.floor(local / dayMs) * dayMs;
      const ends = [midnight, midnight + dayMs - 1].flatMap((end) => toUtcMoments(zone, end));
      const names = [...new Set(ends.map(zoneName))].join(", then ");
      return `${toUtcDayKey(local) === toUtcDayKey(today) ? "Today, " : ""}${day(at)} (${names})`;
    }),
  };
}

const knownNames = new Map<string, string>();

/** The usual abbreviation in Europe and North America, and otherwise the offset: `UTC+5:30`. */
function formatZoneName(timeZone: string, atMs: number, offsetMs: number): string {
  if (offsetMs === 0) return timeZone === "UTC" ? "UTC" : "GMT";
  const key = `${timeZone} ${offsetMs}`;
  const name = knownNames.get(key) ?? findZoneAbbreviation(timeZone, atMs) ?? formatUtcOffset(offsetMs);
  knownNames.set(key, name);
  return name;
}

function findZoneAbbreviation(timeZone: string, atMs: number): string | undefined {
  const locale = timeZone.startsWith("America/") ? "en-US" : "en-GB";
  return /[A-Z]{3,4}$/.exec(new Date(atMs).toLocaleString(locale, { timeZone, timeZoneName: "short" }))?.[0];
}

function formatUtcOffset(offsetMs: number): string {
  return `UTC${offsetMs < 0 ? "-" : "+"}${formatUtcMinute(Math.abs(offsetMs)).replace(/^0|:00$/g, "")}`;
}

/** Milliseconds from `at` to `now`; null for an unknown time. */
export function computeAgeMs(at: TimeInput, now: number): number | null {
  const date = toDate(at);
  return date === null ? null : now - date.getTime();
}
