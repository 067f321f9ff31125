import { parseDays, type TimeRange } from "#app/_ui/text/time-range.ts";
import { dayMs } from "#core/kernel/durations.ts";

/** The time range in the URL: `14d`, or two UTC days, `2026-07-09..2026-07-23`. */
export const rangePresets = [
  { value: "1d", days: 1, label: "24 h" },
  { value: "7d", days: 7, label: "7 d" },
  { value: "14d", days: 14, label: "14 d" },
  { value: "30d", days: 30, label: "30 d" },
  { value: "90d", days: 90, label: "90 d" },
] as const;

const startOfDay = (ms: number): number => Math.floor(ms / dayMs) * dayMs;

/**
 * Parses the range in the URL. It starts at a full UTC day, so that the query key doesn't change every second. null
 * (any time) for invalid text, so that an edited URL still shows rows.
 */
export function parseRange(taken: string | null, nowMs: number): TimeRange | null {
  if (taken === null) return null;
  const preset = rangePresets.find((candidate) => candidate.value === taken);
  if (preset) return { fromMs: startOfDay(nowMs) - preset.days * dayMs, toMs: null };
  return parseDays(taken);
}
