"use client";
import { SegmentedControl, TextInput } from "@mantine/core";
import { useState } from "react";
import { type TimetableQueryInput, useTimetable } from "#app/_client/shared-data/use-timetable.ts";
import { RepeatTimeFields } from "./repeat-time-fields.tsx";
import { detectCronRepeat, parseCronTime, type Repeat, repeats, withRepeat } from "./repeats.ts";
import css from "./timetable.module.css";

type Props = {
  value: TimetableQueryInput;
  onChange: (value: TimetableQueryInput) => void;
  /** The common schedules to offer. */
  choices: readonly Repeat[];
};

/** Selects a common schedule with its time, or a cron expression. */
export function TimetableFields({ value, onChange, choices }: Props) {
  const data = useTimetable(value);
  // An expression can look like a common schedule while it is being typed.
  const [isCustom, setCustom] = useState(false);
  const repeat = isCustom ? undefined : choices.find((choice) => choice === detectCronRepeat(value.cron));
  const set = (cron: string, custom: boolean) => {
    setCustom(custom);
    onChange({ ...value, cron });
  };
  return (
    <div className="stack" style={{ gap: 16 }}>
      <SegmentedControl<Repeat | "cron">
        aria-label="Repeat"
        className={css.repeat}
        value={repeat ?? "cron"}
        onChange={(next) => (next === "cron" ? setCustom(true) : set(withRepeat(value.cron, next), false))}
        data={[
          ...choices.map((choice) => ({ value: choice, label: repeats[choice].label })),
          { value: "cron", label: "Custom" },
        ]}
      />
      {repeat === undefined ? (
        <TextInput
          label="Cron expression"
          description={data?.words === "" ? "Minute, hour, day of month, month, day of week." : data?.words}
          value={value.cron}
          error={data?.problem?.field === "cron" ? data.problem.text : null}
          autoComplete="off"
          spellCheck={false}
          maxLength={100}
          styles={{ input: { fontFamily: "var(--font-mono)" } }}
          onChange={(event) => set(event.currentTarget.value, true)}
        />
      ) : (
        <RepeatTimeFields
          repeat={repeat}
          value={parseCronTime(value.cron)}
          onChange={(change) => set(withRepeat(value.cron, repeat, change), false)}
        />
      )}
    </div>
  );
}
