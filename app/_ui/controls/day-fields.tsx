"use client";
import { Button } from "@mantine/core";
import { type FormEvent, useState } from "react";
import form from "../popups/popup-form.module.css";
import { utcDayKey } from "../text/format-time.ts";
import { lastDayMs, parseDays, type TimeRange } from "../text/time-range.ts";

/** A text field, because a date field shows dates in the browser's local format. */
const isoDay = {
  type: "text",
  inputMode: "numeric",
  placeholder: "2026-12-31",
  pattern: "\\d{4}-\\d{2}-\\d{2}",
  maxLength: 10,
} as const;

type Props = { range: TimeRange | null; nowMs: number; onPick: (value: string) => void };

/** Selects full days, including both ends. */
export function DayFields({ range, nowMs, onPick }: Props) {
  const today = utcDayKey(nowMs);
  const [from, setFrom] = useState(range === null ? "" : utcDayKey(range.fromMs));
  const [to, setTo] = useState(range === null ? "" : utcDayKey(lastDayMs(range) ?? nowMs));
  const valid = parseDays(`${from}..${to}`) !== null && from <= today;
  function apply(event: FormEvent) {
    event.preventDefault();
    if (valid) onPick(`${from}..${to}`);
  }
  return (
    <form className={`${form.form} ${form.two}`} onSubmit={apply}>
      <label>
        From
        <input {...isoDay} value={from} onChange={(event) => setFrom(event.currentTarget.value)} />
      </label>
      <label>
        To
        <input {...isoDay} value={to} onChange={(event) => setTo(event.currentTarget.value)} />
      </label>
      <Button type="submit" size="xs" disabled={!valid}>
        Apply (UTC)
      </Button>
    </form>
  );
}
