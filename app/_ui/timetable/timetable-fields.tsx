"use client";
import { SegmentedControl, TextInput } from "@mantine/core";
import { type Timetable, useTimetable } from "#app/_client/use-timetable.ts";
import { type Repeat, repeatOf, repeats, withRepeat } from "./repeats.ts";
import { TimeZoneField } from "./time-zone-field.tsx";
import css from "./timetable.module.css";

type Props = {
  value: Timetable;
  onChange: (value: Timetable) => void;
  /** The common schedules to offer. */
  choices: readonly Repeat[];
};

/** Selects a common schedule or a cron expression, and the time zone. */
export function TimetableFields({ value, onChange, choices }: Props) {
  const data = useTimetable(value);
  const problem = data?.problem ?? null;
  const errorOf = (field: keyof Timetable) => (problem?.field === field ? problem.text : null);
  const isTyped = repeatOf(value.cron) === null;
  return (
    <div className="stack" style={{ gap: 16 }}>
      <SegmentedControl
        aria-label="Repeat"
        value={repeatOf(value.cron) ?? "cron"}
        onChange={(repeat) =>
          repeat !== "cron" && onChange({ ...value, cron: withRepeat(value.cron, repeat as Repeat) })
        }
        data={[
          ...choices.map((repeat) => ({ value: repeat as string, label: repeats[repeat].label })),
          { value: "cron", label: "Custom", disabled: !isTyped },
        ]}
      />
      <div className={css.fields}>
        <TextInput
          label="Cron expression"
          description={data?.words === "" ? "Minute, hour, day of month, month, day of week." : data?.words}
          value={value.cron}
          error={errorOf("cron")}
          autoComplete="off"
          spellCheck={false}
          maxLength={100}
          styles={{ input: { fontFamily: "var(--font-mono)" } }}
          onChange={(event) => onChange({ ...value, cron: event.currentTarget.value })}
        />
        <TimeZoneField
          value={value.timeZone}
          error={errorOf("timeZone")}
          description="Runs are neither skipped nor repeated when daylight saving time changes."
          onChange={(timeZone) => onChange({ ...value, timeZone })}
        />
      </div>
    </div>
  );
}
