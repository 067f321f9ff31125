import { dayMs } from "./durations.ts";

/** The clocks of a time zone, as ms since 1970 by their faces. */
export type Zone = { toLocal: (utc: number) => number; toUtc: (local: number) => number };

const quarterMs = 900_000;

let latest: { timeZone: string; zone: Zone } | null = null;

/** Caches the latest time zone, because the offsets of a year take 10 ms to calculate. */
export function createZone(timeZone: string): Zone {
  if (timeZone === "UTC") return { toLocal: (utc) => utc, toUtc: (local) => local };
  if (latest?.timeZone !== timeZone) latest = { timeZone, zone: readZone(timeZone) };
  return latest.zone;
}

/** Calculates the offset once per day, and on days with a clock change once per quarter hour, because it is slow. */
function readZone(timeZone: string): Zone {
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
  const ofDays = new Map<number, number | null>();
  /** null: the offset changes on that day. */
  const ofDay = (day: number): number | null => {
    const [first, last] = [ofQuarter((day * dayMs) / quarterMs), ofQuarter(((day + 1) * dayMs) / quarterMs)];
    const offset = first === last ? first : null;
    ofDays.set(day, offset);
    return offset;
  };
  const offsetAt = (utc: number): number => {
    const day = Math.floor(utc / dayMs);
    const known = ofDays.get(day);
    return (known === undefined ? ofDay(day) : known) ?? ofQuarter(Math.floor(utc / quarterMs));
  };
  const ofQuarter = (quarter: number): number => {
    const known = offsets.get(quarter);
    if (known !== undefined) return known;
    const parts = new Map(
      format.formatToParts(quarter * quarterMs).map(({ type, value }) => [type, Number(value)]),
    );
    const part = (type: Intl.DateTimeFormatPartTypes): number => parts.get(type) ?? 0;
    const face = Date.UTC(part("year"), part("month") - 1, part("day"), part("hour"), part("minute"));
    const offset = face - quarter * quarterMs;
    offsets.set(quarter, offset);
    return offset;
  };
  return {
    toLocal: (utc) => utc + offsetAt(utc),
    toUtc: (local) => local - offsetAt(local - offsetAt(local)),
  };
}

/** When the clocks show a time, in order: twice in the hour that they repeat, and never in the one that they skip. */
export function momentsOf(zone: Zone, local: number): number[] {
  const candidates = [local - dayMs, local + dayMs].map((near) => local - (zone.toLocal(near) - near));
  return [...new Set(candidates)].filter((at) => zone.toLocal(at) === local);
}

/** When a day starts. In some zones, the clocks skip midnight. */
export const startOfDay = (zone: Zone, midnight: number): number =>
  momentsOf(zone, midnight)[0] ?? (momentsOf(zone, midnight - 1)[0] ?? midnight) + 1;

/** The usual spelling of a zone, or UTC if it is missing or unknown. */
export function usableZone(timeZone: string | undefined): string {
  if (timeZone === undefined || timeZone === "UTC") return "UTC";
  try {
    return new Intl.DateTimeFormat("en", { timeZone }).resolvedOptions().timeZone;
  } catch {
    return "UTC";
  }
}
