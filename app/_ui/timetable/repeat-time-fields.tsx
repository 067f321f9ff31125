"use client";
import { Select, TextInput } from "@mantine/core";
import { useState } from "react";
import { WholeNumberInput } from "../controls/whole-number.tsx";
import { pluralWeekdayNames, type Repeat, type RepeatTime } from "./repeats.ts";
import css from "./timetable.module.css";

type Props = { value: RepeatTime; onChange: (change: Partial<RepeatTime>) => void };

const days = pluralWeekdayNames.map((label, weekday) => ({ label, value: String(weekday) }));

/** When a common schedule runs: its minute, its time, or its day and time. */
export function RepeatTimeFields({ repeat, value, onChange }: Props & { repeat: Repeat }) {
  if (repeat === "quarter") return null;
  return (
    <div className={css.fields}>
      {repeat === "weekly" && (
        <>
          on
          <Select
            aria-label="Day"
            size="xs"
            className={css.day}
            data={days}
            value={String(value.weekday)}
            onChange={(day) => onChange({ weekday: Number(day) })}
          />
        </>
      )}
      {repeat === "daily" || repeat === "weekly" ? (
        <>
          at
          <TimeField value={value} onChange={onChange} />
        </>
      ) : (
        <>
          at minute
          <WholeNumberInput
            aria-label="Minute of the hour"
            size="xs"
            className={css.minute}
            min={0}
            max={59}
            value={value.minute}
            onChange={(minute) => onChange({ minute })}
          />
        </>
      )}
    </div>
  );
}

/** An incomplete time changes nothing, and keeps the form from being sent. */
function TimeField({ value, onChange }: Props) {
  const [isIncomplete, setIncomplete] = useState(false);
  const text = [value.hour, value.minute].map((part) => String(part).padStart(2, "0")).join(":");
  return (
    <TextInput
      type="time"
      aria-label="Time"
      size="xs"
      value={isIncomplete ? "" : text}
      error={isIncomplete && "Enter a time"}
      data-incomplete={isIncomplete || undefined}
      onChange={(event) => {
        const [hour, minute] = event.currentTarget.value.split(":");
        setIncomplete(minute === undefined);
        if (minute !== undefined) onChange({ hour: Number(hour), minute: Number(minute) });
      }}
    />
  );
}
