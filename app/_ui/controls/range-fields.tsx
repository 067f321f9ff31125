"use client";
import { Button } from "@mantine/core";
import { type FormEvent, useId, useState } from "react";
import form from "../popups/popup-form.module.css";
import { useTimeFormatters } from "../text/time.tsx";
import { formatUrlTimeRange, type TimeRange } from "../text/time-range.ts";
import { parseTypedRange, toRangeTexts } from "../text/typed-range.ts";

type Props = { range: TimeRange | null; onPick: (value: string) => void };

const fields = [
  { end: "from", label: "From", example: "any time" },
  { end: "to", label: "To", example: "e.g. Tuesday 14:00" },
] as const;

/** Text fields, because the browser's date fields take neither a weekday nor a time that is pasted from a log. */
export function RangeFields({ range, onPick }: Props) {
  const times = useTimeFormatters();
  const hintId = useId();
  const [texts, setTexts] = useState(() => toRangeTexts(range, times));
  const typed = parseTypedRange(texts, times);
  function submitTypedRange(event: FormEvent) {
    event.preventDefault();
    if (typed.range !== null) onPick(formatUrlTimeRange(typed.range));
  }
  return (
    <form className={`${form.form} ${form.two}`} onSubmit={submitTypedRange}>
      {fields.map(({ end, label, example }) => (
        <label key={end}>
          {label}
          <input
            type="text"
            autoComplete="off"
            maxLength={100}
            placeholder={example}
            aria-describedby={hintId}
            value={texts[end]}
            onChange={(event) => setTexts({ ...texts, [end]: event.currentTarget.value })}
          />
        </label>
      ))}
      <p id={hintId} className="t2 fs12" aria-live="polite">
        {typed.hint}
      </p>
      <Button type="submit" size="xs" disabled={typed.range === null}>
        Apply ({times.city})
      </Button>
    </form>
  );
}
