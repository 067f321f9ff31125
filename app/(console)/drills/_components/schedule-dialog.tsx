"use client";

import { Switch } from "@mantine/core";
import { useState } from "react";
import { fieldErrors } from "#app/_client/field-errors.ts";
import { useAction } from "#app/_client/use-action.ts";
import type { Timetable } from "#app/_client/use-timetable.ts";
import { useCan } from "#app/_client/use-viewer.ts";
import { type DatacenterChoice, DatacenterSelect } from "#app/_ui/clusters/datacenter-select.tsx";
import { ActionDialog } from "#app/_ui/dialogs/action-dialog.tsx";
import { sayIfWaiting } from "#app/_ui/dialogs/say-if-waiting.ts";
import { NextTimes } from "#app/_ui/timetable/next-times.tsx";
import { TimetableFields } from "#app/_ui/timetable/timetable-fields.tsx";
import type { DrillSchedule } from "#core/restore/drills/contract.ts";
import { saveDrillSchedule } from "../actions.ts";

type Props = {
  saved: DrillSchedule | null;
  /** The datacenter that is preselected for a new schedule. */
  dc?: DatacenterChoice;
  opened: boolean;
  onClose: () => void;
};

const fields = ["cron", "timeZone"] as const;

/** A datacenter has one schedule. Choosing a datacenter that already has one edits it. */
export function ScheduleDialog({ saved, dc: wanted, ...common }: Props) {
  const [dc, setDc] = useState<DatacenterChoice | null>(saved ?? wanted ?? null);
  const [table, setTable] = useState<Timetable>({
    cron: saved?.cron ?? "0 4 * * 1",
    timeZone: saved?.timeZone ?? "UTC",
  });
  const [enabled, setEnabled] = useState(saved?.enabled ?? true);
  const can = useCan("drill.run", dc ?? undefined);
  const save = useAction(saveDrillSchedule, (output) => {
    common.onClose();
    sayIfWaiting(output);
  });
  return (
    <ActionDialog
      {...common}
      title={saved === null ? "Add drill schedule" : `Edit drill schedule: ${saved.datacenter}`}
      size={520}
      act={save}
      verb="Save"
      failed="Could not save the schedule."
      fields={fields}
      hint="Only one drill runs at a time."
      blocked={dc === null ? "Choose a datacenter" : can.allowed ? null : can.reason}
      onAct={() =>
        dc !== null && save.mutate({ clusterId: dc.clusterId, datacenter: dc.datacenter, ...table, enabled })
      }
    >
      <DatacenterSelect
        label="Datacenter"
        value={dc}
        onChange={setDc}
        disabled={saved !== null}
        description="Each drill uses its latest verified snapshot."
      />
      <TimetableFields
        value={table}
        onChange={setTable}
        choices={["daily", "weekly"]}
        errors={fieldErrors(save.error, fields)}
      />
      <NextTimes table={table} />
      <Switch
        label={<b className="med">Enabled</b>}
        description="Disable to pause drills without deleting the schedule."
        checked={enabled}
        onChange={(event) => setEnabled(event.currentTarget.checked)}
      />
    </ActionDialog>
  );
}
