import { dayMs } from "#core/kernel/time/durations.ts";
import { oldestPlausibleMs } from "../storing/outcomes.ts";

/** A Unix time in seconds, milliseconds, microseconds or nanoseconds, as backup programs use it in names. */
const unixTime = /(?<!\d)(\d{10})(?:\d{3}|\d{6}|\d{9})?(?!\d)/;
const dayAndTime =
  /(?<!\d)(20\d\d)[-_.]?(\d\d)[-_.]?(\d\d)(?:[T_. -]?(\d\d)(?:[-_.:]?(\d\d)(?:[-_.:]?(\d\d))?)?)?(?!\d)/;

/** The time in a file name as UTC, or null if there is none or it is impossible. */
export function parseTimeFromFileName(name: string, nowMs: number): Date | null {
  const file = name.slice(name.lastIndexOf("/") + 1);
  const [, seconds] = unixTime.exec(file) ?? [];
  const [, year, month, day, hour = "00", minute = "00", second = "00"] = dayAndTime.exec(file) ?? [];
  const times = [Number(seconds) * 1_000, Date.parse(`${year}-${month}-${day}T${hour}:${minute}:${second}Z`)];
  const timeMs = times.find((time) => time > oldestPlausibleMs && time < nowMs + dayMs);
  return timeMs === undefined ? null : new Date(timeMs);
}
