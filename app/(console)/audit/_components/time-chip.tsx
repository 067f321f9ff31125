"use client";

import { RangeChip } from "#app/_ui/controls/range-chip.tsx";
import { utcDate } from "#app/_ui/text/format-time.ts";
import { lastDayMs, type TimeRange } from "#app/_ui/text/time-range.ts";
import { parseTime, timePresets } from "../_lib/time-range.ts";

type Props = { value: string | null; nowMs: number; onChange: (value: string | null) => void };

const presets = timePresets.map(({ value, label }) => ({
  value,
  label: label.charAt(0).toUpperCase() + label.slice(1),
}));

/** A period until now, or whole UTC days. */
export function TimeChip({ value, nowMs, onChange }: Props) {
  return (
    <RangeChip
      label="Time"
      title="Time range"
      value={value}
      range={parseTime(value, nowMs)}
      words={(range) => timeWords(value, range, nowMs)}
      presets={presets}
      nowMs={nowMs}
      onChange={onChange}
    />
  );
}

function timeWords(value: string | null, range: TimeRange, nowMs: number): string {
  const preset = timePresets.find((candidate) => candidate.value === value);
  if (preset !== undefined) return preset.label;
  const last = lastDayMs(range);
  const from = utcDate(range.fromMs, nowMs);
  return last === null || last === range.fromMs ? from : `${from} to ${utcDate(last, nowMs)}`;
}
