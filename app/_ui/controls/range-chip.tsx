"use client";
import { IconCheck } from "@tabler/icons-react";
import { lazy, Suspense } from "react";
import popup from "../popups/popup.module.css";
import { PopupChip } from "../popups/popup-chip.tsx";
import { calendarName, calendarSpans, type TimeRange } from "../text/time-range.ts";

const DayFields = lazy(() => import("./day-fields.tsx").then((module) => ({ default: module.DayFields })));

type Props = {
  label: string;
  /** The name of the popup: "When it happened". */
  title: string;
  /** The value in the URL: a preset, or two UTC days; null: any. */
  value: string | null;
  /** The parsed value; null also for invalid text. */
  range: TimeRange | null;
  words: (range: TimeRange) => string;
  presets: readonly { value: string; label: string }[];
  nowMs: number;
  onChange: (value: string | null) => void;
};

/** A filter by time: a span up to now, or whole UTC days. */
export function RangeChip({ label, title, value, range, words, presets, nowMs, onChange }: Props) {
  return (
    <PopupChip
      label={label}
      on={range !== null}
      words={range === null ? "any" : (calendarName(range) ?? words(range))}
      popup={{ role: "dialog", label: title, width: 272 }}
      onClear={() => onChange(null)}
    >
      {(close) => {
        const pick = (next: string) => {
          close();
          onChange(next);
        };
        return (
          <>
            {[...presets, ...calendarSpans(nowMs)].map((preset) => (
              <button
                key={preset.value}
                type="button"
                className={popup.item}
                data-popup-item
                data-autofocus={value === preset.value || undefined}
                aria-pressed={value === preset.value}
                onClick={() => pick(preset.value)}
              >
                {preset.label}
                {value === preset.value && <IconCheck size={14} className={popup.end} aria-hidden />}
              </button>
            ))}
            <Suspense>
              <DayFields range={range} nowMs={nowMs} onPick={pick} />
            </Suspense>
          </>
        );
      }}
    </PopupChip>
  );
}
