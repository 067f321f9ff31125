"use client";
import { TextInput } from "@mantine/core";
import { useId, useSyncExternalStore } from "react";
import { useSchedulePreview } from "#app/_client/shared-data/use-timetable.ts";

type Props = {
  value: string;
  onChange: (timeZone: string) => void;
  description: string;
  disabled?: boolean;
};

/** Selects the time zone of schedules or retention rules, and lets the server check it. */
export function TimeZoneField({ value, onChange, description, disabled = false }: Props) {
  const problem = useSchedulePreview({ cron: "@daily", timeZone: value })?.problem;
  const zones = useId();
  return (
    <>
      <TextInput
        label="Time zone"
        description={description}
        value={value}
        disabled={disabled}
        error={problem?.field === "timeZone" ? problem.text : null}
        autoComplete="off"
        spellCheck={false}
        maxLength={100}
        list={zones}
        onChange={(event) => onChange(event.currentTarget.value)}
      />
      <datalist id={zones}>
        {useTimeZones().map((zone) => (
          <option key={zone} value={zone} />
        ))}
      </datalist>
    </>
  );
}

const noTimeZones: readonly string[] = [];
let cachedTimeZones: readonly string[] | undefined;

/** Suggests the time zones that this browser knows. The server may accept more, and reports invalid ones. */
const useTimeZones = (): readonly string[] =>
  useSyncExternalStore(
    () => () => undefined,
    () => (cachedTimeZones ??= ["UTC", ...Intl.supportedValuesOf("timeZone")]),
    () => noTimeZones,
  );
