import { minuteMs } from "#core/kernel/time/durations.ts";
import { isDayStart, type TimeRange } from "./time-range.ts";
import type { Times } from "./times.ts";
import { parseTypedTime } from "./typed-time.ts";

type RangeTexts = { from: string; to: string };

/** The texts that `parseTypedRange` reads as this range. */
export function toRangeTexts(range: TimeRange | null, times: Times): RangeTexts {
  const formatRangeBoundary = (ms: number | null | undefined, backMs: number): string => {
    if (ms === null || ms === undefined) return "";
    if (isDayStart(ms, times)) return times.dayKey(ms - backMs);
    return `${times.dayKey(ms)} ${ms % minuteMs === 0 ? times.minute(ms) : times.time(ms)}`;
  };
  return { from: formatRangeBoundary(range?.fromMs, 0), to: formatRangeBoundary(range?.toMs, 1) };
}

/**
 * Either end can be empty. A day is included, and a time in To isn't. A time that the clocks show twice means the first:
 * a snapshot from before it is from before both.
 * @returns in `hint`, how the texts were understood, or why there is no range
 */
export function parseTypedRange(texts: RangeTexts, times: Times): { range: TimeRange | null; hint: string } {
  const range: TimeRange = { fromMs: null, toMs: null };
  const hints: string[] = [];
  for (const end of ["from", "to"] as const) {
    const text = texts[end].trim();
    if (text === "") continue;
    const read = parseTypedTime(text, times, "past", range.fromMs);
    if (read.kind === "invalid")
      return rejectWithHint(`Enter a time like Tuesday 14:00 or ${times.dayKey(times.now)} 14:00.`);
    if (read.kind === "skipped")
      return rejectWithHint(
        `${text} doesn't exist because of a clock change. Enter an earlier or later time.`,
      );
    const atMs = end === "to" && read.kind === "day" ? read.endMs : read.atMs;
    range[`${end}Ms`] = atMs;
    hints.push(`${end === "from" ? "Since" : "Before"} ${times.title(atMs)}.`);
    if (read.kind === "time" && read.againMs !== null)
      hints.push(
        `This time occurs twice because of a clock change. Add ${times.zoneName(read.againMs)} for the second occurrence.`,
      );
  }
  if (hints.length === 0) return rejectWithHint("Enter a day or a time. One field is enough.");
  if (range.toMs !== null && (range.fromMs ?? 0) >= range.toMs)
    return rejectWithHint("From must be before To.");
  return { range, hint: hints.join(" ") };
}

const rejectWithHint = (hint: string) => ({ range: null, hint });
