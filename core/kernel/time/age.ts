import { dayMs, hourMs, minuteMs } from "./durations.ts";

const unitMs: Record<string, number> = { s: 1_000, m: minuteMs, h: hourMs, d: dayMs, w: 7 * dayMs };

/** The length of an age such as `24h`. null: it is no age. */
export function parseAgeMs(text: string): number | null {
  const [, count, unit = ""] = /^([1-9]\d*)([smhdw])$/.exec(text) ?? [];
  return count === undefined ? null : Number(count) * (unitMs[unit] ?? 0);
}
