"use client";
import { SegmentedControl, TextInput } from "@mantine/core";
import { useState } from "react";
import { type TimetableQueryInput, useSchedulePreview } from "#app/_client/shared-data/use-timetable.ts";
import { RepeatTimeFields } from "./repeat-time-fields.tsx";
import { detectCronRepeat, parseCronTime, type Repeat, rebuildCronForRepeat, repeats } from "./repeats.ts";
import css from "./timetable.module.css";

type Props = {
  value: TimetableQueryInput;
  onChange: (value: TimetableQueryInput) => void;
  /** The common schedules to offer. */
  choices: readonly Repeat[];
};

/** Selects a common schedule with its time, or a cron expression. */
export function TimetableFields({ value, onChange, choices }: Props) {
  const data = useSchedulePreview(value);
  // An expression can look like a common schedule while it is being typed.
  const [isCustom, setCustom] = useState(false);
  const repeat = isCustom ? undefined : choices.find((choice) => choice === detectCronRepeat(value.cron));
  const setCronAndCustomMode = (cron: string, custom: boolean) => {
    setCustom(custom);
    onChange({ ...value, cron });
  };
  return (
    <div className="stack" style={{ gap: 16 }}>
      <SegmentedControl<Repeat | "cron">
        aria-label="Repeat"
        className={css.repeat}
        value={repeat ?? "cron"}
        onChange={(next) =>
          next === "cron"
            ? setCustom(true)
            : setCronAndCustomMode(rebuildCronForRepeat(value.cron, next), false)
        }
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
          onChange={(event) => setCronAndCustomMode(event.currentTarget.value, true)}
        />
      ) : (
        <RepeatTimeFields
          repeat={repeat}
          value={parseCronTime(value.cron)}
          onChange={(change) => setCronAndCustomMode(rebuildCronForRepeat(value.cron, repeat, change), false)}
        />
      )}
    </div>
  );
}
