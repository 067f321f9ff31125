"use client";
import { Time } from "#app/_ui/text/time.tsx";
import { TimetableFields } from "#app/_ui/timetable/timetable-fields.tsx";
import { toDrillBadge } from "#app/(console)/drills/index.ts";
import type { DrillRow } from "#core/restore/drills/contract.ts";
import type { DrillDraft } from "../../_lib/settings-draft.ts";

type Props = { value: DrillDraft; lastDrill: DrillRow | null; onChange: (value: DrillDraft) => void };

export function DrillFields({ value, lastDrill, onChange }: Props) {
  return (
    <TimetableFields
      value={value}
      onCron={(cron) => onChange({ ...value, cron })}
      choices={["daily", "weekly"]}
      hint="Each drill restores the latest good snapshot into a temporary Consul server on the Snapkeep host."
      nextTitle="Next drills"
    >
      {lastDrill !== null && (
        <p>
          <b>Latest scheduled drill: {toDrillBadge(lastDrill.state).word.toLowerCase()}</b>,{" "}
          <Time at={lastDrill.startedAt} as="short" />
        </p>
      )}
    </TimetableFields>
  );
}
