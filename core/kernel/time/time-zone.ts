import { dayMs } from "./durations.ts";

/** Converts between UTC and a zone's local time, which is in ms as if it were UTC. */
export type TimeZoneConverter = { toLocal: (utc: number) => number; toUtc: (local: number) => number };

const quarterMs = 900_000;

let latest: { timeZone: string; zone: TimeZoneConverter } | null = null;

/** Caches the latest time zone, because the offsets of a year take 10 ms to calculate. */
export function createTimeZoneConverter(timeZone: string): TimeZoneConverter {
  if (timeZone === "UTC") return { toLocal: (utc) => utc, toUtc: (local) => local };
  if (latest?.timeZone !== timeZone) latest = { timeZone, zone: buildConverter(timeZone) };
  return latest.zone;
}

/** Calculates the offset once per day, and on days with a clock change once per quarter hour, because it is slow. */
function buildConverter(timeZone: string): TimeZoneConverter {
  const format = new Intl.DateTimeFormat("en-US", {
    timeZone,
    hourCycle: "h23",
    year: "numeric",
    month: "numeric",
    day: "numeric",
    hour: "numeric",
    minute: "numeric",
  });
  const offsets = new Map<number, number>();
  const offsetsByDay = new Map<number, number | null>();
  /** null: the offset changes on that day. */
  const computeDayOffset = (day: number): number | null => {
    const first = findQuarterHourOffset((day * dayMs) / quarterMs);
    const last = findQuarterHourOffset(((day + 1) * dayMs) / quarterMs);
    const offset = first === last ? first : null;
    offsetsByDay.set(day, offset);
    return offset;
  };
  const findOffset = (utc: number): number => {
    const day = Math.floor(utc / dayMs);
    const cachedOffset = offsetsByDay.get(day);
    return (
      (cachedOffset === undefined ? computeDayOffset(day) : cachedOffset) ??
      findQuarterHourOffset(Math.floor(utc / quarterMs))
    );
  };
  const findQuarterHourOffset = (quarter: number): number => {
    const cachedOffset = offsets.get(quarter);
    if (cachedOffset !== undefined) return cachedOffset;
    const parts = new Map(
      format.formatToParts(quarter * quarterMs).map(({ type, value }) => [type, Number(value)]),
    );
    const getPart = (type: Intl.DateTimeFormatPartTypes): number => parts.get(type) ?? 0;
    const localMs = Date.UTC(
      getPart("year"),
      getPart("month") - 1,
      getPart("day"),
      getPart("hour"),
      getPart("minute"),
    );
    const offset = localMs - quarter * quarterMs;
    offsets.set(quarter, offset);
    return offset;
  };
  return {
    toLocal: (utc) => utc + findOffset(utc),
    toUtc: (local) => local - findOffset(local - findOffset(local)),
  };
}

/** The UTC times of a local time, in order. A repeated hour has two, and a skipped hour has none. */
export function toUtcMoments(zone: TimeZoneConverter, local: number): number[] {
  const candidates = [local - dayMs, local + dayMs].map((near) => local - (zone.toLocal(near) - near));
  return [...new Set(candidates)].filter((at) => zone.toLocal(at) === local);
}

/** The UTC time at which a local day starts. In some zones, the clocks skip midnight. */
export const findStartOfLocalDay = (zone: TimeZoneConverter, midnight: number): number =>
  toUtcMoments(zone, midnight)[0] ?? (toUtcMoments(zone, midnight - 1)[0] ?? midnight) + 1;

/** The usual spelling of a zone, or UTC if it is missing or unknown. */
export function normalizeTimeZone(timeZone: string | undefined): string {
  if (timeZone === undefined || timeZone === "UTC") return "UTC";
  try {
    return new Intl.DateTimeFormat("en", { timeZone }).resolvedOptions().timeZone;
  } catch {
    return "UTC";
  }
}
