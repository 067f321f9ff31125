"use client";
import { useQuery } from "@tanstack/react-query";
import { useRouter } from "next/navigation";
import { useState } from "react";
import { fieldErrors, formError } from "#app/_client/field-errors.ts";
import { schedulesQuery } from "#app/_client/schedule-queries.ts";
import { useAction } from "#app/_client/use-action.ts";
import type { DatacenterChoice } from "#app/_ui/clusters/datacenter-select.tsx";
import { TimeZoneField } from "#app/_ui/timetable/time-zone-field.tsx";
import { timetableAt } from "../_lib/retention-draft.ts";
import { useRetentionDraft } from "../_lib/use-retention-draft.ts";
import { saveRetention } from "../actions.ts";
import { FormFrame } from "./form-frame.tsx";
import { RetentionPanel } from "./retention-panel.tsx";
import { RetentionPreviewPanel } from "./retention-preview-panel.tsx";
import { ScheduleTargetPanel } from "./schedule-target-panel.tsx";
import { WithoutRules } from "./without-rules.tsx";

type Choice = { place: DatacenterChoice | null; isWhole: boolean };

const fields = ["timeZone", "last"] as const;

/** Retention rules on their own, also for datacenters whose snapshots only scripts take. */
export function RetentionForm(asked: Choice) {
  const [{ place, isWhole }, choose] = useState(asked);
  const [typedZone, setZone] = useState<string | null>(null);
  const target =
    place === null ? null : { clusterId: place.clusterId, datacenter: isWhole ? null : place.datacenter };
  const { query, draft, saved, isChanged, inheritedFrom, setDraft } = useRetentionDraft(target);
  const timeZone = typedZone ?? saved?.timeZone ?? "UTC";
  const { data: list } = useQuery(schedulesQuery);
  const router = useRouter();
  const save = useAction(saveRetention, () => router.push("/schedules"));
  const errors = fieldErrors(save.error, fields);
  if (query.data === undefined) return <WithoutRules query={query} />;
  return (
    <FormFrame
      title="Retention"
      target={target}
      fixed={saved?.datacenter === target?.datacenter ? (saved?.fixed ?? null) : null}
      failed="Could not save the retention rules."
      error={formError(save.error, fields)}
      isSaving={save.isPending}
      onSave={(chosen) => save.mutate({ ...chosen, ...draft, timeZone })}
    >
      <div>
        <ScheduleTargetPanel
          place={place}
          isWhole={isWhole}
          others="Those with their own rules keep them."
          onChange={(next, whole) => choose({ place: next, isWhole: whole })}
        />
        <RetentionPanel value={draft} onChange={setDraft} inheritedFrom={inheritedFrom} error={errors.last}>
          <TimeZoneField
            value={timeZone}
            error={errors.timeZone ?? null}
            description="Days, weeks and months begin in this time zone."
            onChange={setZone}
          />
        </RetentionPanel>
      </div>
      <div>
        {target !== null && draft.enabled && (
          <RetentionPreviewPanel
            target={target}
            draft={draft}
            table={timetableAt(list, target, timeZone)}
            isChanged={isChanged || typedZone !== null}
          />
        )}
      </div>
    </FormFrame>
  );
}
