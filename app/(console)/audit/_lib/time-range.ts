import { parseUrlTimeRange, type TimeRange } from "#app/_ui/text/time-range.ts";
import { hourMs } from "#core/kernel/time/durations.ts";

/** The period in the URL: `24h`, or what `parseUrlTimeRange` reads. */
export const timePresets = [
  { value: "1h", hours: 1, label: "last hour" },
  { value: "24h", hours: 24, label: "last 24 h" },
  { value: "7d", hours: 7 * 24, label: "last 7 d" },
  { value: "30d", hours: 30 * 24, label: "last 30 d" },
  { value: "90d", hours: 90 * 24, label: "last 90 d" },
] as const;

/** A period until now starts at a multiple of this, so that its query doesn't change with every tick. */
export const timeStepMs = 5 * 60_000;

/** Reads the URL's text. Text that can't be read means any time, as an edited URL should still show something. */
export function parseAuditTimeRange(text: string | null, nowMs: number): TimeRange | null {
  if (text === null) return null;
  const preset = timePresets.find((candidate) => candidate.value === text);
  if (preset !== undefined) {
    return { fromMs: Math.floor(nowMs / timeStepMs) * timeStepMs - preset.hours * hourMs, toMs: null };
  }
  return parseUrlTimeRange(text);
}
