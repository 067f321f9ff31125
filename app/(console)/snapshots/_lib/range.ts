import { parseUrlTimeRange, type TimeRange } from "#app/_ui/text/time-range.ts";
import { dayMs, hourMs } from "#core/kernel/time/durations.ts";

export const rangePresets = [
  { value: "1d", days: 1, label: "Last 24 h" },
  { value: "7d", days: 7, label: "Last 7 d" },
  { value: "14d", days: 14, label: "Last 14 d" },
  { value: "30d", days: 30, label: "Last 30 d" },
  { value: "90d", days: 90, label: "Last 90 d" },
] as const;

/**
 * Parses the range in the URL. A preset starts at a full hour, so that the query key doesn't change every second. null
 * (any time) for invalid text, so that an edited URL still shows rows.
 */
export function parseHistoryTimeRange(taken: string | null, nowMs: number): TimeRange | null {
  if (taken === null) return null;
  const preset = rangePresets.find((candidate) => candidate.value === taken);
  if (preset) return { fromMs: Math.floor(nowMs / hourMs) * hourMs - preset.days * dayMs, toMs: null };
  return parseUrlTimeRange(taken);
}
