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

type Choice = { dc: DatacenterChoice | null; isWhole: boolean };

const fields = ["timeZone", "last"] as const;

/** Retention rules on their own, also for datacenters whose snapshots only scripts take. */
export function RetentionForm(asked: Choice) {
  const [{ dc, isWhole }, choose] = useState(asked);
  const [typedZone, setZone] = useState<string | null>(null);
  const target = dc === null ? null : { clusterId: dc.clusterId, datacenter: isWhole ? null : dc.datacenter };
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
          dc={dc}
          isWhole={isWhole}
          others="Those with their own rules keep them."
          onChange={(next, whole) => choose({ dc: next, isWhole: whole })}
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
