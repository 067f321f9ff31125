"use client";
import { Switch } from "@mantine/core";
import { TimetableFields } from "#app/_ui/timetable/timetable-fields.tsx";
import type { DrillDraft } from "../../_lib/settings-draft.ts";

type Props = { value: DrillDraft; onChange: (value: DrillDraft) => void };

export function DrillFields({ value, onChange }: Props) {
  return (
    <>
      <Switch
        label={<b className="med">Run restore drills automatically</b>}
        description="Each drill restores the latest good snapshot into a temporary Consul server on the Snapkeep host."
        checked={value.enabled}
        onChange={(event) => onChange({ ...value, enabled: event.currentTarget.checked })}
      />
      {value.enabled && (
        <TimetableFields
          value={value}
          onChange={(table) => onChange({ ...value, ...table })}
          choices={["daily", "weekly"]}
        />
      )}
    </>
  );
}
