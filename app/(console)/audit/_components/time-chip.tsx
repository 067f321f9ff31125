"use client";

import { RangeChip } from "#app/_ui/controls/range-chip.tsx";
import { parseTime, timePresets } from "../_lib/time-range.ts";

type Props = { value: string | null; nowMs: number; onChange: (value: string | null) => void };

const presets = timePresets.map(({ value, label }) => ({
  value,
  label: label.charAt(0).toUpperCase() + label.slice(1),
}));

/** A period until now, or between two times. */
export function TimeChip({ value, nowMs, onChange }: Props) {
  return (
    <RangeChip
      label="Time"
      title="Time range"
      value={value}
      range={parseTime(value, nowMs)}
      presets={presets}
      onChange={onChange}
    />
  );
}
